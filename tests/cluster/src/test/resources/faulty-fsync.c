/* Makes fsync and fdatasync hang or fail while a trigger file exists. The name of that file is the
 * value of FAULTY_FSYNC and a suffix. FaultyFsync.java loads this into nodes with LD_PRELOAD. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static int triggered(const char *suffix) {
  const char *prefix = getenv("FAULTY_FSYNC");
  char path[PATH_MAX];
  if (prefix == NULL) {
    return 0;
  }
  snprintf(path, sizeof path, "%s.%s", prefix, suffix);
  return access(path, F_OK) == 0;
}

static int is_in_log(int fd) {
  char link[64];
  char path[PATH_MAX];
  ssize_t length;
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  length = readlink(link, path, sizeof path - 1);
  if (length < 0) {
    return 0;
  }
  path[length] = 0;
  return strstr(path, "/log/") != NULL;
}

static int call(const char *name, int fd) {
  int (*real)(int) = (int (*)(int))dlsym(RTLD_NEXT, name);
  while (triggered("HANG")) {
    usleep(50000);
  }
  if (triggered("FAIL") || (triggered("FAIL_IN_LOG") && is_in_log(fd))) {
    errno = EIO;
    return -1;
  }
  return real(fd);
}

int fsync(int fd) { return call("fsync", fd); }

int fdatasync(int fd) { return call("fdatasync", fd); }
