/*
 * Preloaded into a process, gives it a disk, a clock and routes that the campaign controls (see Hardware.java).
 *
 *   MACHINE_DISK     the files whose paths begin with this are on that disk
 *   MACHINE_CONTROL  a directory with the file "control", which holds a struct control,
 *                    and the file "syncs", in which this library keeps a struct syncs
 *
 * So that a power loss can undo what was not synced, each write first appends the bytes that it replaces to
 * INODE.undo in that directory. INODE.file is a hard link to the file, which follows it through renames and keeps its
 * number from being reused. Writes through mmap are not seen.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <netinet/in.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

struct control {
  int32_t write_millis, sync_millis, writes_stalled, syncs_stalled, syncs_fail, full, clock_seconds;
  int32_t send_buffer_bytes, stderr_stalled;
  int32_t detour[65536]; /* by port: the port to connect to instead, or 0 */
};

struct syncs { int32_t begun, ended; };

/* An undo file is this header, and then entries, each followed by the old bytes. Times are monotonic. */
struct header { int64_t last_write, synced_before; };
struct entry { int64_t time, offset, old_size, length; };

static const struct control untouched;
static const volatile struct control *control = &untouched;
static struct syncs *syncs;
static const char *disk, *directory;

#define REAL(name) ({ static typeof(&name) real; real ? real : (real = dlsym(RTLD_NEXT, #name)); })

__attribute__((constructor)) static void attach(void) {
  char path[PATH_MAX];
  directory = strdup(getenv("MACHINE_CONTROL")); /* PostgreSQL overwrites its environment */
  snprintf(path, sizeof path, "%s/control", directory);
  int fd = open(path, O_RDONLY);
  control = mmap(NULL, sizeof *control, PROT_READ, MAP_SHARED, fd, 0);
  if (control == MAP_FAILED) abort();
  close(fd);
  snprintf(path, sizeof path, "%s/syncs", directory);
  fd = open(path, O_RDWR);
  syncs = mmap(NULL, sizeof *syncs, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  if (syncs == MAP_FAILED) abort();
  close(fd);
  disk = strdup(getenv("MACHINE_DISK"));
}

int clock_gettime(clockid_t clock, struct timespec *time) {
  int result = REAL(clock_gettime)(clock, time);
  if (clock == CLOCK_REALTIME) time->tv_sec += control->clock_seconds;
  return result;
}

static int with_send_buffer(int fd) {
  int bytes = control->send_buffer_bytes;
  if (fd >= 0 && bytes) setsockopt(fd, SOL_SOCKET, SO_SNDBUF, &bytes, sizeof bytes);
  return fd;
}

int accept(int fd, __SOCKADDR_ARG from, socklen_t *length) { return with_send_buffer(REAL(accept)(fd, from, length)); }

int connect(int fd, __CONST_SOCKADDR_ARG to, socklen_t length) {
  struct sockaddr_in6 address; /* IPv4 has its port in the same place */
  sa_family_t family = to.__sockaddr__->sa_family;
  if ((family != AF_INET && family != AF_INET6) || length > sizeof address) return REAL(connect)(fd, to, length);
  memcpy(&address, to.__sockaddr__, length);
  int detour = control->detour[ntohs(address.sin6_port)];
  if (detour) address.sin6_port = htons(detour);
  return REAL(connect)(with_send_buffer(fd), &address, length);
}

static int64_t now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000000000LL + time.tv_nsec;
}

static void delay(const volatile int32_t *millis, const volatile int32_t *stalled) {
  for (int64_t start = now(); *stalled || now() - start < *millis * 1000000LL;) usleep(2000);
}

static int on_disk(int fd, struct stat *file, char *path) {
  char link[32];
  if (!disk || fstat(fd, file) != 0 || !S_ISREG(file->st_mode) || file->st_nlink == 0) return 0;
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  ssize_t length = readlink(link, path, PATH_MAX - 1);
  path[length < 0 ? 0 : length] = 0;
  return strncmp(path, disk, strlen(disk)) == 0;
}

/* The lock is shared with the other processes of a server, and held until the file is closed. */
static int lock_undo(const struct stat *file, struct header *header) {
  char path[PATH_MAX];
  snprintf(path, sizeof path, "%s/%lu.undo", directory, (unsigned long)file->st_ino);
  int undo = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0666);
  if (undo < 0) abort();
  while (flock(undo, LOCK_EX) != 0) if (errno != EINTR) abort();
  if (pread(undo, header, sizeof *header, 0) != sizeof *header) memset(header, 0, sizeof *header);
  return undo;
}

static void put(int undo, const void *bytes, size_t length, off_t at) {
  if (REAL(pwrite64)(undo, bytes, length, at) != (ssize_t)length) abort();
}

/* Returns the locked undo file, or -1 if there is nothing to undo. Sets refused if the disk is full. */
static int before_write(int fd, off_t at, size_t length, int *refused) {
  char path[PATH_MAX], kept[PATH_MAX];
  struct stat file;
  struct header header;
  if (fd == STDERR_FILENO) delay(&untouched.write_millis, &control->stderr_stalled);
  if (!on_disk(fd, &file, path)) return -1;
  delay(&control->write_millis, &control->writes_stalled);
  int flags = fcntl(fd, F_GETFL), undo = lock_undo(&file, &header);
  fstat(fd, &file);
  at = flags & O_APPEND ? file.st_size : at < 0 ? lseek(fd, 0, SEEK_CUR) : at;
  *refused = control->full && at + (off_t)length > file.st_size;
  snprintf(kept, sizeof kept, "%s/%lu.file", directory, (unsigned long)file.st_ino);
  if (*refused || flags & O_DSYNC || (link(path, kept) != 0 && errno != EEXIST)) return undo;

  struct entry *entry = malloc(sizeof *entry + length);
  ssize_t old = at >= file.st_size ? 0 : pread(fd, entry + 1, length, at);
  if (old < 0) { /* Open only for writing, or for direct I/O. Otherwise avoided: closing frees the file's locks. */
    int reader = open(kept, O_RDONLY | O_CLOEXEC);
    if ((old = pread(reader, entry + 1, length, at)) < 0) abort();
    close(reader);
  }
  *entry = (struct entry){header.last_write = now(), at, file.st_size, old};
  put(undo, &header, sizeof header, 0);
  put(undo, entry, sizeof *entry + old, lseek(undo, 0, SEEK_END));
  free(entry);
  return undo;
}

#define WRITE(at, length, call)                              \
  int refused = 0, before = errno;                           \
  int undo = before_write(fd, at, length, &refused);         \
  errno = before;                                            \
  ssize_t result = refused ? -1 : call;                      \
  int error = refused ? ENOSPC : errno;                      \
  if (undo >= 0) close(undo);                                \
  errno = error;                                             \
  return result

static size_t total(const struct iovec *parts, int count) {
  size_t sum = 0;
  while (count-- > 0) sum += parts[count].iov_len;
  return sum;
}

ssize_t write(int fd, const void *b, size_t n) { WRITE(-1, n, REAL(write)(fd, b, n)); }
ssize_t pwrite(int fd, const void *b, size_t n, off_t at) { WRITE(at, n, REAL(pwrite)(fd, b, n, at)); }
ssize_t pwrite64(int fd, const void *b, size_t n, off64_t at) { return pwrite(fd, b, n, at); }
ssize_t writev(int fd, const struct iovec *v, int n) { WRITE(-1, total(v, n), REAL(writev)(fd, v, n)); }
ssize_t pwritev(int fd, const struct iovec *v, int n, off_t at) { WRITE(at, total(v, n), REAL(pwritev)(fd, v, n, at)); }

int ftruncate(int fd, off_t size) {
  char path[PATH_MAX];
  struct stat file;
  if (control->full && on_disk(fd, &file, path) && size > file.st_size) return errno = ENOSPC, -1;
  return REAL(ftruncate)(fd, size);
}
int ftruncate64(int fd, off64_t size) { return ftruncate(fd, size); }

/* A sync covers the writes that had ended when it began. */
static int synced(int fd, int (*sync)(int)) {
  char path[PATH_MAX];
  struct stat file;
  struct header header;
  if (!on_disk(fd, &file, path)) return sync(fd);
  int undo = lock_undo(&file, &header);
  int64_t began = now();
  close(undo);
  __atomic_add_fetch(&syncs->begun, 1, __ATOMIC_SEQ_CST);
  delay(&control->sync_millis, &control->syncs_stalled);
  if (control->syncs_fail) return errno = EIO, -1;
  if (sync(fd) != 0) return -1;
  delay(&untouched.sync_millis, &control->syncs_stalled); /* a stall also catches a sync that is under way */
  undo = lock_undo(&file, &header);
  if (began > header.synced_before) header.synced_before = began;
  put(undo, &header, sizeof header, 0);
  if (header.last_write < began && REAL(ftruncate)(undo, sizeof header) != 0) abort();
  close(undo);
  __atomic_add_fetch(&syncs->ended, 1, __ATOMIC_SEQ_CST);
  return 0;
}

int fsync(int fd) { return synced(fd, REAL(fsync)); }
int fdatasync(int fd) { return synced(fd, REAL(fdatasync)); }

int msync(void *address, size_t length, int flags) {
  delay(&control->sync_millis, &control->syncs_stalled);
  return REAL(msync)(address, length, flags);
}
