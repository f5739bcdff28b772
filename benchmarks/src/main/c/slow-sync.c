/* Preloaded into a scenario's processes, this makes each sync MICROS longer, as a cloud volume would. */
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static int delayed(long call, int fd) {
  struct timespec delay = {MICROS / 1000000, MICROS % 1000000 * 1000L};
  if (syscall(call, fd) != 0) return -1;
  nanosleep(&delay, NULL);
  return 0;
}

int fsync(int fd) { return delayed(SYS_fsync, fd); }

int fdatasync(int fd) { return delayed(SYS_fdatasync, fd); }
