// Paths that a kubeadm node on Debian has, and that Orrery has no contents for.

/** Directories that are missing with everything below them. */
const directories =
  `/boot /lib/modules /lib/x86_64-linux-gnu /lib64 /usr/lib/modules /usr/lib/x86_64-linux-gnu /usr/libexec
  /usr/src /usr/sbin /usr/share/zoneinfo /usr/share/ca-certificates /usr/local/share/ca-certificates /etc/ssl
  /etc/ca-certificates /etc/ssh /etc/security /etc/pam.d /etc/udev /opt/cni /run/udev /run/systemd /run/dbus /run/netns
  /run/log /run/containerd /var/run/containerd /var/run/netns /var/lib/containerd /var/lib/cni /var/lib/dpkg /var/lib/apt
  /var/lib/systemd /var/lib/kubelet/device-plugins /var/lib/kubelet/pod-resources /var/log/journal /var/log/pods
  /var/log/containers /var/log/apt /var/cache /sys/fs /sys/kernel /sys/devices /sys/class /sys/block /proc/sys /dev/disk`.split(
    /\s+/,
  )

const files = `/lib /usr/lib /etc/shadow /etc/sudoers /etc/profile /etc/bash.bashrc /etc/nsswitch.conf /etc/services
  /etc/localtime /etc/systemd/journald.conf /etc/systemd/system.conf /dev/kmsg /dev/mem /dev/fuse /dev/net/tun /dev/vda
  /dev/vda1 /run/xtables.lock /var/log/dpkg.log /var/log/syslog /var/lib/kubelet/cpu_manager_state /var/lib/kubelet/memory_manager_state
  /usr/bin/kubelet /usr/bin/kubeadm /usr/bin/kubectl /usr/bin/crictl /usr/bin/containerd`.split(/\s+/)

/** A container sees that it is a socket, but cannot connect to it. */
export const isRuntimeSocket = (path: string): boolean => /^(\/var)?\/run\/containerd\/containerd\.sock$/.test(path)

/** Whether a real node has such a path is unknown. */
export const isBelowUnsimulatedDirectory = (path: string): boolean =>
  !isRuntimeSocket(path) && directories.some((directory) => path.startsWith(`${directory}/`))

export const isUnsimulatedHostPath = (path: string): boolean =>
  files.includes(path) || directories.some((directory) => `${path}/`.startsWith(`${directory}/`))
