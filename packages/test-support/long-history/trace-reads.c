// A preloaded library that appends the offset and the length of each read from a read model's file to the file GREVY_READ_TRACE.
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static const char NAME[] = "/read-model.db";
static int trace = -1;

[[gnu::constructor]] static void open_trace(void) {
  const char *path = getenv("GREVY_READ_TRACE");
  if (path) trace = open(path, O_WRONLY | O_APPEND | O_CLOEXEC);
}

ssize_t pread64(int fd, void *bytes, size_t length, off64_t offset) {
  char link[32], path[4096];
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  ssize_t start = readlink(link, path, sizeof path) - (ssize_t)strlen(NAME);
  if (start >= 0 && memcmp(path + start, NAME, strlen(NAME)) == 0) {
    double entry[] = {offset, length};
    if (write(trace, entry, sizeof entry) != sizeof entry) abort();
  }
  return syscall(SYS_pread64, fd, bytes, length, offset);
}

ssize_t pread(int fd, void *bytes, size_t length, off_t offset) { return pread64(fd, bytes, length, offset); }
