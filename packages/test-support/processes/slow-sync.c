// slow-sync FILE PROGRAM...: runs the program. Each fsync of it and of its children first waits for as many milliseconds as FILE
// holds at that moment, or for a random time in a range such as 2-20. It also works for Go programs, and slows no other system call.
#define _GNU_SOURCE
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static int listener;
static const char *control;

static long wanted_ms(long chance) {
  long ms = 0, longest = 0;
  FILE *file = fopen(control, "r");
  if (file) { if (fscanf(file, "%ld-%ld", &ms, &longest) == 2 && longest > ms) ms += chance % (longest - ms + 1); fclose(file); }
  return ms;
}

static long now_ms(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void *answer(void *id) {
  for (long began = now_ms(), chance = random(), left; (left = wanted_ms(chance) - (now_ms() - began)) > 0;) usleep(1000 * (left < 50 ? left : 50));
  struct seccomp_notif_resp response = { .id = (__u64)id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE };
  ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &response);
  return nullptr;
}

// The supervisor is outside the filter, and ends with the last process inside it. So a nats-server can outlive its broker.
static int supervise(void) {
  struct pollfd waiting = { listener, POLLIN, 0 };
  while (poll(&waiting, 1, -1) >= 0 && !(waiting.revents & POLLHUP)) {
    struct seccomp_notif request = {};
    pthread_t thread;
    if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &request) != 0) continue;
    if (wanted_ms(1) > 0 && pthread_create(&thread, nullptr, answer, (void *)request.id) == 0) pthread_detach(thread);
    else answer((void *)request.id);
  }
  return 0;
}

int main(int count, char **words) {
  int ends[2];
  if (count < 3 || socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) return 2;
  control = words[1];
  // This message carries the filter's descriptor to the supervisor.
  union { struct cmsghdr header; char bytes[CMSG_SPACE(sizeof listener)]; } rights = {
    .header = { .cmsg_len = CMSG_LEN(sizeof listener), .cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS },
  };
  struct iovec content = { &(char){ 0 }, 1 };
  struct msghdr message = { .msg_iov = &content, .msg_iovlen = 1, .msg_control = &rights, .msg_controllen = sizeof rights };
  if (fork() == 0) {
    close(ends[0]);
    for (int stdio = 0; stdio < 3; stdio++) close(stdio);
    if (recvmsg(ends[1], &message, 0) != 1) return 2;
    memcpy(&listener, CMSG_DATA(&rights.header), sizeof listener);
    return supervise();
  }
  struct sock_filter rules[] = {
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fsync, 2, 0),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fdatasync, 1, 0),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
  };
  struct sock_fprog filter = { 5, rules };
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV, &filter);
  if (listener < 0) { perror("seccomp"); return 2; }
  memcpy(CMSG_DATA(&rights.header), &listener, sizeof listener);
  if (sendmsg(ends[0], &message, 0) == 1) execvp(words[2], words + 2);
  return 2;
}
