/*
 * limited-disk BYTES_PER_SECOND FSYNC_MILLISECONDS COMMAND...
 *
 * Runs a command whose writes to files share this bandwidth, and whose fsyncs take this much longer. Zero turns a limit
 * off. The kernel reports each limited call to this process, which lets it proceed when its turn has come. That needs
 * Linux 5.19 but no privilege. Unlike a preloaded library, it also works for a static program such as etcd. The command
 * does not outlive this process.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/* Older headers lack this flag. With it, a signal does not repeat a write that has been counted. */
#define WAIT_KILLABLE_RECV (1UL << 5)

/* More than the threads of a server that write to files at once, so that a write to a socket never waits. */
#define SUPERVISORS 16

static long long bytes_per_second;
static int fsync_millis;
static int listener;
static sem_t listening;
static pid_t child;

static void fail(const char *step) {
  perror(step);
  _exit(1);
}

/* A server's log, on standard output or error, does not count. */
static int is_data_file(pid_t thread, int descriptor) {
  char path[64];
  struct stat status;
  snprintf(path, sizeof path, "/proc/%d/fd/%d", thread, descriptor);
  return descriptor > STDERR_FILENO && stat(path, &status) == 0 && S_ISREG(status.st_mode);
}

/* Waits until the disk has written all earlier bytes, and these. */
static void await_turn(long long bytes) {
  static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  static long long free_at_micros;
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  long long now_micros = now.tv_sec * 1000000LL + now.tv_nsec / 1000;
  pthread_mutex_lock(&mutex);
  if (free_at_micros < now_micros) free_at_micros = now_micros;
  free_at_micros += bytes * 1000000 / bytes_per_second;
  long long wait_micros = free_at_micros - now_micros;
  pthread_mutex_unlock(&mutex);
  usleep(wait_micros);
}

static void *supervise(void *unused) {
  while (sem_wait(&listening) != 0) continue;
  for (;;) {
    struct seccomp_notif call = {0};
    if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) != 0) continue;
    if (call.data.nr == SYS_fsync || call.data.nr == SYS_fdatasync) {
      usleep(fsync_millis * 1000);
    } else if (is_data_file(call.pid, call.data.args[0])) {
      await_turn(call.data.args[2]);
    }
    struct seccomp_notif_resp response = {.id = call.id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
    ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &response);
  }
  return unused;
}

/* Applies to the calling thread and its later children, but not to the supervisors. */
static void report_limited_calls(void) {
  struct sock_filter filter[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_write, 1, 0),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_pwrite64, 0, 1),
      BPF_STMT(BPF_RET | BPF_K, bytes_per_second > 0 ? SECCOMP_RET_USER_NOTIF : SECCOMP_RET_ALLOW),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fsync, 1, 0),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fdatasync, 0, 1),
      BPF_STMT(BPF_RET | BPF_K, fsync_millis > 0 ? SECCOMP_RET_USER_NOTIF : SECCOMP_RET_ALLOW),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
  };
  struct sock_fprog program = {sizeof filter / sizeof *filter, filter};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) fail("prctl");
  listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER | WAIT_KILLABLE_RECV, &program);
  if (listener < 0) fail("seccomp, which needs Linux 5.19");
  for (int each = 0; each < SUPERVISORS; each++) sem_post(&listening);
}

static void kill_child(int signal_number) { kill(child, SIGKILL); }

int main(int count, char **arguments) {
  if (count < 4 || (bytes_per_second = atoll(arguments[1])) < 0 || (fsync_millis = atoi(arguments[2])) < 0) {
    fputs("usage: limited-disk BYTES_PER_SECOND FSYNC_MILLISECONDS COMMAND...\n", stderr);
    return 2;
  }
  sem_init(&listening, 0, 0);
  for (int each = 0; each < SUPERVISORS; each++) {
    pthread_t thread;
    if ((errno = pthread_create(&thread, NULL, supervise, NULL)) != 0) fail("pthread_create");
  }
  report_limited_calls();
  child = fork();
  if (child < 0) fail("fork");
  if (child == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    execvp(arguments[3], arguments + 3);
    fail(arguments[3]);
  }
  signal(SIGTERM, kill_child);
  int status;
  if (waitpid(child, &status, 0) < 0) fail("waitpid");
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}
