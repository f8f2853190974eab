// The first process of each pod. It keeps the pod's namespaces, and ends when the pod ends.
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

static void end(int signal) { exit(0); }

int main(void) {
  signal(SIGINT, end);
  signal(SIGTERM, end);
  signal(SIGCHLD, SIG_IGN); // the kernel removes ended children
  for (;;) pause();
}
