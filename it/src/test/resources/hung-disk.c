/* Preloaded into a node, blocks each fsync for as long as the file named by HUNG_DISK exists. */
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

#define POLL_MICROS 20000

static int sync_when_released(long call, int descriptor) {
  const char *marker = getenv("HUNG_DISK");
  while (marker != NULL && access(marker, F_OK) == 0) usleep(POLL_MICROS);
  return syscall(call, descriptor);
}

int fsync(int descriptor) { return sync_when_released(SYS_fsync, descriptor); }

int fdatasync(int descriptor) { return sync_when_released(SYS_fdatasync, descriptor); }
