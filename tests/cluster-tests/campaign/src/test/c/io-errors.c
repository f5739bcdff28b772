/* Fails chosen file operations of a process that preloads it; Disk.java steers it. It sees only paths below
   $IO_ERRORS_ROOT/CASE/disk, and obeys files in $IO_ERRORS_ROOT/CASE, so that one process can run many cases at once:
     trace   if it exists, each call's site is appended: CALL FILE THREAD, with every number written as N
     plan    ERRNO SPREAD SKIP CALL FILE THREAD; the last three are patterns. Deleting it lifts the fault
     seen    gets a byte for each call that matches the plan; the first SKIP of them pass
     failed  gets a line for each call that was failed
   With the SPREAD "once" nothing more fails. With "lasting", every later call fails that this ERRNO can hit. With "then_N", the Nth
   later call of the same thread fails too, and with "anywhere_N" that of any thread. The file "later" counts those calls.
   No power is lost here, so syncs that pass do nothing, and a busy disk delays no case. */
#define _GNU_SOURCE
#include <ctype.h>
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>
#define MOST 1024

/* The case in which this thread has met the first fault. */
static __thread char struck_at[MOST];

/* The library's own files go through system calls, so that it never sees them. */
static int control(const char *home, const char *name, int flags) {
  char path[2 * MOST];
  snprintf(path, sizeof path, "%s/%s", home, name);
  return syscall(SYS_openat, AT_FDCWD, path, flags | O_CLOEXEC, 0644);
}

/* Returns the file's new size, or -1 if there is no such file. */
static long append(const char *home, const char *name, int create, const char *text) {
  int fd = control(home, name, O_WRONLY | O_APPEND | create);
  if (fd < 0) return -1;
  syscall(SYS_write, fd, text, strlen(text));
  long size = lseek(fd, 0, SEEK_CUR);
  syscall(SYS_close, fd);
  return size;
}

static void without_numbers(char *to, const char *from) {
  while (*from) {
    if (isdigit(*from)) {
      *to++ = 'N';
      while (isdigit(*from)) from++;
    } else {
      *to++ = *from == ' ' ? '_' : *from;
      from++;
    }
  }
  *to = 0;
}

static int can_hit(int error, const char *call) {
  const char *calls = error == ENOSPC ? " create write fsync mkdir truncate "
                    : error == EMFILE ? " create open "
                    : error == EACCES ? " create open access stat statx mkdir rename unlink " : NULL;
  return !calls || strstr(calls, call);
}

/* Whether this call is the second of a pair. */
static int is_second(const char *home, const char *spread) {
  int turn, same_thread = sscanf(spread, "then_%d", &turn) == 1;
  if (!same_thread && sscanf(spread, "anywhere_%d", &turn) != 1) return 0;
  if (same_thread && strcmp(struck_at, home)) return 0;
  return append(home, "later", 0, ".") == turn;
}

static int planned_error(const char *call, const char *path) {
  const char *root = getenv("IO_ERRORS_ROOT");
  if (!root || !path || strlen(path) >= MOST || strncmp(path, root, strlen(root)) || !path[strlen(root)]) return 0;
  const char *disk = strchr(path + strlen(root) + 1, '/');
  if (!disk || strncmp(disk, "/disk", 5)) return 0;
  char home[MOST], file[MOST], name[17] = "", thread[17], site[2 * MOST], plan[2 * MOST] = "";
  snprintf(home, sizeof home, "%.*s", (int)(disk - path), path);
  without_numbers(file, disk + 1);
  prctl(PR_GET_NAME, name);
  without_numbers(thread, name);
  snprintf(site, sizeof site, "%s %s %s\n", call, file, thread);
  append(home, "trace", 0, site);

  int fd = control(home, "plan", O_RDONLY), error;
  if (fd < 0) return 0;
  syscall(SYS_read, fd, plan, sizeof plan - 1);
  syscall(SYS_close, fd);
  char spread[16], calls[64], files[MOST], threads[64];
  long skip;
  if (sscanf(plan, "%d %15s %ld %63s %1023s %63s", &error, spread, &skip, calls, files, threads) != 6) return 0;
  if (!strcmp(spread, "lasting") && can_hit(error, call) && append(home, "failed", 0, site) > 0) return error;
  if (is_second(home, spread) && append(home, "failed", 0, site) > 0) return error;
  if (fnmatch(calls, call, 0) || fnmatch(files, file, 0) || fnmatch(threads, thread, 0)) return 0;
  long turn = append(home, "seen", O_CREAT, ".") - skip;
  if (turn < 1 || (turn > 1 && strcmp(spread, "lasting"))) return 0;
  append(home, "failed", O_CREAT, site);
  append(home, "later", O_CREAT, "");
  strcpy(struck_at, home);
  return error;
}

/* Whether this call is to fail; errno is then set. NAME may be relative to FD, or null or empty for FD itself. */
static int fails(const char *call, int fd, const char *name) {
  int before = errno;
  char link[32], path[2 * MOST];
  if (name && !*name) name = NULL;
  if (!name || (*name != '/' && fd != AT_FDCWD)) {
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t size = fd < 0 ? 0 : readlink(link, path, MOST);
    snprintf(path + (size < 0 ? 0 : size), MOST, "%s%s", name ? "/" : "", name ? name : "");
    name = path;
  }
  int error = planned_error(call, name);
  errno = error ? error : before;
  return error;
}

#define WRAP(type, name, parameters, arguments, failure, ...) \
  type name parameters { \
    static type (*real) parameters; \
    if (!real) real = dlsym(RTLD_NEXT, #name); \
    return fails(__VA_ARGS__) ? failure : real arguments; \
  }
#define OPEN(name, at, ...) \
  int name(__VA_ARGS__, int flags, ...) { \
    va_list rest; \
    va_start(rest, flags); \
    int mode = va_arg(rest, int); \
    va_end(rest); \
    return fails(flags & O_CREAT ? "create" : "open", at, p) ? -1 : syscall(SYS_openat, at, p, flags, mode); \
  }
#define CWD AT_FDCWD
/* A disk that fills up takes a part of the write. */
#define TORN(half) (errno == ENOSPC ? ((void)half, errno = ENOSPC, -1) : -1)

OPEN(open, CWD, const char *p)
OPEN(open64, CWD, const char *p)
OPEN(openat64, fd, int fd, const char *p)
WRAP(FILE *, fopen, (const char *p, const char *m), (p, m), NULL, *m == 'r' ? "open" : "create", CWD, p)
WRAP(DIR *, opendir, (const char *p), (p), NULL, "open", CWD, p)
WRAP(struct dirent *, readdir, (DIR *d), (d), NULL, "list", dirfd(d), NULL)
WRAP(ssize_t, read, (int fd, void *b, size_t n), (fd, b, n), -1, "read", fd, NULL)
WRAP(ssize_t, pread, (int fd, void *b, size_t n, off_t o), (fd, b, n, o), -1, "read", fd, NULL)
WRAP(ssize_t, pread64, (int fd, void *b, size_t n, off_t o), (fd, b, n, o), -1, "read", fd, NULL)
WRAP(ssize_t, write, (int fd, const void *b, size_t n), (fd, b, n), TORN(real(fd, b, n / 2)), "write", fd, NULL)
WRAP(ssize_t, writev, (int fd, const struct iovec *v, int n), (fd, v, n), -1, "write", fd, NULL)
WRAP(ssize_t, pwrite64, (int fd, const void *b, size_t n, off_t o), (fd, b, n, o), TORN(real(fd, b, n / 2, o)), "write", fd, NULL)
WRAP(int, ftruncate, (int fd, off_t n), (fd, n), -1, "truncate", fd, NULL)
WRAP(int, ftruncate64, (int fd, off_t n), (fd, n), -1, "truncate", fd, NULL)
WRAP(void *, mmap, (void *a, size_t n, int r, int f, int fd, off_t o), (a, n, r, f, fd, o), MAP_FAILED, "map", fd, NULL)
WRAP(void *, mmap64, (void *a, size_t n, int r, int f, int fd, off_t o), (a, n, r, f, fd, o), MAP_FAILED, "map", fd, NULL)
WRAP(int, rename, (const char *p, const char *q), (p, q), -1, "rename", CWD, p)
WRAP(int, renameat, (int fd, const char *p, int to, const char *q), (fd, p, to, q), -1, "rename", fd, p)
WRAP(int, unlinkat, (int fd, const char *p, int f), (fd, p, f), -1, "unlink", fd, p)
WRAP(int, unlink, (const char *p), (p), -1, "unlink", CWD, p)
WRAP(int, remove, (const char *p), (p), -1, "unlink", CWD, p)
WRAP(int, rmdir, (const char *p), (p), -1, "unlink", CWD, p)
WRAP(int, mkdir, (const char *p, mode_t m), (p, m), -1, "mkdir", CWD, p)
WRAP(int, access, (const char *p, int m), (p, m), -1, "access", CWD, p)
WRAP(int, stat64, (const char *p, struct stat64 *s), (p, s), -1, "stat", CWD, p)
WRAP(int, lstat64, (const char *p, struct stat64 *s), (p, s), -1, "stat", CWD, p)
WRAP(int, fstatat64, (int fd, const char *p, struct stat64 *s, int f), (fd, p, s, f), -1, "stat", fd, p)
/* The JDK looks this one up with dlsym, which finds a preloaded library first. */
WRAP(int, statx, (int fd, const char *p, int f, unsigned m, struct statx *s), (fd, p, f, m, s), -1, "statx", fd, p)
WRAP(int, statvfs64, (const char *p, struct statvfs64 *s), (p, s), -1, "space", CWD, p)

/* What code calls in place of stat if it was built for a glibc before 2.33, as many JDKs and native LevelDB are. */
#define OLD_STAT(name, flags) \
  int name(int version, const char *p, void *s) { \
    return fails("stat", CWD, p) ? -1 : syscall(SYS_newfstatat, CWD, p, s, flags); \
  }
OLD_STAT(__xstat, 0)
OLD_STAT(__xstat64, 0)
OLD_STAT(__lxstat64, AT_SYMLINK_NOFOLLOW)

int fsync(int fd) { return fails("fsync", fd, NULL) ? -1 : 0; }
int fdatasync(int fd) { return fsync(fd); }

/* Native LevelDB syncs its files through their mappings. */
int msync(void *address, size_t length, int flags) {
  char line[MOST], *path = NULL;
  FILE *maps = fopen("/proc/self/maps", "re");
  if (!maps) abort();
  for (void *from, *to; !path && fgets(line, sizeof line, maps);)
    if (sscanf(line, "%p-%p", &from, &to) == 2 && from <= address && address < to) path = strchr(strtok(line, "\n"), '/');
  fclose(maps);
  return path && fails("fsync", CWD, path) ? -1 : 0;
}

/* As in Linux, a close fails only to report a failed write, and still releases the descriptor. */
int close(int fd) {
  int error = (fcntl(fd, F_GETFL) & O_ACCMODE) == O_RDONLY ? 0 : fails("close", fd, NULL);
  int result = syscall(SYS_close, fd);
  return error ? (errno = error, -1) : result;
}
