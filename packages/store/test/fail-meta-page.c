// Preloaded into a process, fails one write of a meta page of LMDB: the first one while the file FAIL_ONCE exists.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

constexpr off_t META_PAGES_BYTES = 8192;

static bool is_due(int fd, off_t offset) {
  char link[64], path[4096];
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  ssize_t length = readlink(link, path, sizeof path - 1);
  if (length < 0 || offset >= META_PAGES_BYTES) return false;
  path[length] = 0;
  const char *once = getenv("FAIL_ONCE");
  return strstr(path, "data.mdb") && once && unlink(once) == 0;
}

#define FAILING(name, offset_type)                                                   \
  ssize_t name(int fd, const void *bytes, size_t count, offset_type offset) {        \
    ssize_t (*real)(int, const void *, size_t, offset_type) = dlsym(RTLD_NEXT, #name); \
    if (!is_due(fd, offset)) return real(fd, bytes, count, offset);                  \
    errno = EIO;                                                                     \
    return -1;                                                                       \
  }

FAILING(pwrite, off_t)
FAILING(pwrite64, off64_t)
