// Moves the time of day of one pod, because all pods share the clock of this machine. While the file /tmp/clock-ahead
// exists, it is an hour later.
#include <errno.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

int gettimeofday(struct timeval *now, void *zone) {
    static __thread time_t looked, ahead;
    struct timespec real;
    clock_gettime(CLOCK_REALTIME, &real);
    if (real.tv_sec != looked) {
        int before = errno;
        looked = real.tv_sec;
        ahead = access("/tmp/clock-ahead", F_OK) == 0 ? 3600 : 0;
        errno = before;
    }
    now->tv_sec = real.tv_sec + ahead;
    now->tv_usec = real.tv_nsec / 1000;
    return 0;
}

time_t time(time_t *result) {
    struct timeval now;
    gettimeofday(&now, NULL);
    if (result) *result = now.tv_sec;
    return now.tv_sec;
}
