/*
 * Preloaded into a node, degrades its disk and its links without any privilege. Files in THROTTLE_DIR, or else
 * in /throttle, control it, and are named after the port of the node that they affect:
 *
 *   disk-PORT       the milliseconds that each fsync of that node waits
 *   snapshot-PORT   the same, but only for the fsyncs of a snapshot
 *   hang-PORT       1, to block each fsync until the file is deleted
 *   write-PORT      the bytes per second that all of the node's writes to files share
 *   space-PORT      the mebibytes that the node's file systems report as free
 *   link-PORT       the bytes per second of each connection between that node and another
 *   NAME.reached    created here once the limit in NAME has affected something
 *
 * The kernel paces the connections, so no thread of the node waits for a link.
 */
#define _LARGEFILE64_SOURCE
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <linux/sockios.h>
#include <netinet/in.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define MAX_DESCRIPTORS 65536
#define POLL_MICROS 100000
#define BACKED_UP_BYTES 32768

/* Whether the descriptor has ever been an outgoing connection. */
static atomic_bool outgoing[MAX_DESCRIPTORS];

static int own_port(void) {
  const char *port = getenv("PORT");
  return port ? atoi(port) : 0;
}

static const char *directory(void) {
  const char *path = getenv("THROTTLE_DIR");
  return path ? path : "/throttle";
}

/* Returns 0 if there is no such limit. */
static int read_limit(const char *kind, int port) {
  char path[PATH_MAX], text[16] = {0};
  snprintf(path, sizeof path, "%s/%s-%d", directory(), kind, port);
  int file = open(path, O_RDONLY | O_CLOEXEC);
  if (file < 0) return 0;
  ssize_t length = read(file, text, sizeof text - 1);
  close(file);
  return length > 0 ? atoi(text) : 0;
}

static void report_reached(const char *kind, int port) {
  char path[PATH_MAX];
  snprintf(path, sizeof path, "%s/%s-%d.reached", directory(), kind, port);
  int file = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0644);
  if (file >= 0) close(file);
}

static int is_snapshot(int descriptor) {
  char link[64], path[PATH_MAX] = {0};
  snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
  return readlink(link, path, sizeof path - 1) > 0 && fnmatch("*snapshot*.unfinished", path, 0) == 0;
}

static int sync_slowly(long call, int descriptor) {
  int millis = read_limit("disk", own_port());
  if (millis > 0) {
    usleep(1000 * millis);
    report_reached("disk", own_port());
  }
  millis = read_limit("snapshot", own_port());
  if (millis > 0 && is_snapshot(descriptor)) {
    report_reached("snapshot", own_port());
    usleep(1000 * millis);
  }
  while (read_limit("hang", own_port())) {
    report_reached("hang", own_port());
    usleep(POLL_MICROS);
  }
  return syscall(call, descriptor);
}

int fsync(int descriptor) { return sync_slowly(SYS_fsync, descriptor); }

int fdatasync(int descriptor) { return sync_slowly(SYS_fdatasync, descriptor); }

/* Waits until the disk has written all earlier bytes, and these. */
static void await_bandwidth(size_t bytes, int bytes_per_second) {
  static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  static long long free_at_micros;
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  long long now_micros = now.tv_sec * 1000000LL + now.tv_nsec / 1000;
  pthread_mutex_lock(&mutex);
  if (free_at_micros < now_micros) free_at_micros = now_micros;
  free_at_micros += bytes * 1000000LL / bytes_per_second;
  long long wait_micros = free_at_micros - now_micros;
  pthread_mutex_unlock(&mutex);
  usleep(wait_micros);
}

/* The JDK writes to a position in a file with this function. */
ssize_t pwrite64(int descriptor, const void *bytes, size_t count, off64_t offset) {
  int rate = read_limit("write", own_port());
  if (rate > 0) {
    await_bandwidth(count, rate);
    report_reached("write", own_port());
  }
  return syscall(SYS_pwrite64, descriptor, bytes, count, offset);
}

/* The JDK queries free space with this function. */
int statvfs64(const char *path, struct statvfs64 *status) {
  int file = open(path, O_RDONLY | O_CLOEXEC);
  if (file < 0) return -1;
  int result = fstatvfs64(file, status);
  close(file);
  long long mebibytes = read_limit("space", own_port());
  if (result == 0 && mebibytes > 0) {
    status->f_bfree = status->f_bavail = (mebibytes << 20) / status->f_frsize;
    report_reached("space", own_port());
  }
  return result;
}

/* Returns 0 unless the address is one of IPv4 or IPv6, which have the port at the same offset. */
static int port_of(const struct sockaddr *address) {
  if (address->sa_family != AF_INET && address->sa_family != AF_INET6) return 0;
  return ntohs(((const struct sockaddr_in *)address)->sin_port);
}

/* Applies the lower of the limits of the connection's two nodes, or lifts an earlier limit. */
static void pace(int descriptor, int remote_port) {
  int ports[] = {own_port(), remote_port};
  unsigned rate = ~0U;
  int unsent = 0;
  ioctl(descriptor, SIOCOUTQNSD, &unsent);
  for (int end = 0; end < 2; end++) {
    unsigned limit = read_limit("link", ports[end]);
    if (limit == 0) continue;
    if (limit < rate) rate = limit;
    if (unsent >= BACKED_UP_BYTES) report_reached("link", ports[end]);
  }
  setsockopt(descriptor, SOL_SOCKET, SO_MAX_PACING_RATE, &rate, sizeof rate);
}

/* A descriptor may have been reused for a client's connection, which the node has accepted at its own port. */
static void pace_if_outgoing(int descriptor) {
  struct sockaddr_storage local, remote;
  socklen_t local_size = sizeof local, remote_size = sizeof remote;
  if (getsockname(descriptor, (struct sockaddr *)&local, &local_size) != 0) return;
  if (getpeername(descriptor, (struct sockaddr *)&remote, &remote_size) != 0) return;
  int remote_port = port_of((struct sockaddr *)&remote);
  if (remote_port != 0 && port_of((struct sockaddr *)&local) != own_port()) pace(descriptor, remote_port);
}

static void *follow_link_limits(void *unused) {
  for (;;) {
    usleep(POLL_MICROS);
    for (int descriptor = 0; descriptor < MAX_DESCRIPTORS; descriptor++) {
      if (outgoing[descriptor]) pace_if_outgoing(descriptor);
    }
  }
  return unused;
}

static void start_thread(void) {
  pthread_t thread;
  if (pthread_create(&thread, NULL, follow_link_limits, NULL) != 0) abort();
}

int connect(int descriptor, const struct sockaddr *address, socklen_t size) {
  static pthread_once_t once = PTHREAD_ONCE_INIT;
  if (descriptor >= 0 && descriptor < MAX_DESCRIPTORS && port_of(address) != 0) {
    pthread_once(&once, start_thread);
    outgoing[descriptor] = 1;
    pace(descriptor, port_of(address));
  }
  return syscall(SYS_connect, descriptor, address, size);
}
