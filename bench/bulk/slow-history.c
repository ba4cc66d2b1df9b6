// A preloaded library that adds about 20 µs to each write of a read model, and leaves the log and the state fast.
#define _GNU_SOURCE
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

ssize_t pwrite64(int fd, const void *bytes, size_t length, off64_t offset) {
  static thread_local unsigned writes;
  if (++writes % 100 == 0) {
    char link[32], path[4096] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    if (readlink(link, path, sizeof path - 1) > 0 && strstr(path, "read-model.db")) usleep(2000);
  }
  return syscall(SYS_pwrite64, fd, bytes, length, offset);
}
