/*
 * A cable between two new TAP devices, for kernels without netem. It delays what the first one
 * sends, by the microseconds in a file. SIGHUP makes it read that file again.
 *
 * usage: delay FILE DEVICE DEVICE
 */
#define _GNU_SOURCE
#include <err.h>
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

#define FRAMES 32768

struct frame {
  long due;
  ssize_t length;
  char bytes[1600];
};

static struct frame on_the_way[FRAMES];
static volatile sig_atomic_t must_read = 1;

static void hang_up(int signal) { must_read = signal; }

static long microseconds(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000000 + time.tv_nsec / 1000;
}

static long read_delay(const char *path) {
  long delay;
  FILE *file = fopen(path, "r");
  if (!file || fscanf(file, "%ld", &delay) != 1) errx(1, "%s has no number", path);
  fclose(file);
  return delay;
}

static struct pollfd create(const char *name) {
  struct ifreq device = {.ifr_flags = IFF_TAP | IFF_NO_PI};
  snprintf(device.ifr_name, IFNAMSIZ, "%s", name);
  int descriptor = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
  if (descriptor < 0 || ioctl(descriptor, TUNSETIFF, &device) < 0) err(1, "%s", name);
  return (struct pollfd){.fd = descriptor, .events = POLLIN};
}

/* A device that is down loses the frame, as a cable would. */
static void deliver(int descriptor, const struct frame *frame) {
  if (write(descriptor, frame->bytes, frame->length) < 0) return;
}

int main(int count, char **arguments) {
  if (count != 4) errx(2, "usage: delay FILE DEVICE DEVICE");
  signal(SIGHUP, hang_up);
  struct pollfd ends[] = {create(arguments[2]), create(arguments[3])};
  long delay = 0;
  for (unsigned long sent = 0, taken = 0;;) {
    if (must_read) must_read = 0, delay = read_delay(arguments[1]);
    for (; taken - sent < FRAMES; taken++) {
      struct frame *next = &on_the_way[taken % FRAMES];
      next->length = read(ends[0].fd, next->bytes, sizeof next->bytes);
      if (next->length <= 0) break;
      next->due = microseconds() + delay;
    }
    for (; sent < taken && on_the_way[sent % FRAMES].due <= microseconds(); sent++) {
      deliver(ends[1].fd, &on_the_way[sent % FRAMES]);
    }
    struct frame back;
    while ((back.length = read(ends[1].fd, back.bytes, sizeof back.bytes)) > 0) {
      deliver(ends[0].fd, &back);
    }
    long wait = sent < taken ? on_the_way[sent % FRAMES].due - microseconds() : 100000;
    ppoll(ends, 2, &(struct timespec){.tv_nsec = wait < 200 ? 200000 : wait * 1000}, NULL);
  }
}
