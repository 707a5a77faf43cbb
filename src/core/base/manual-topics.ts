// Finds the heading of the manual that explains something that is not simulated. A topic is "PAGE#ANCHOR" in docs/.

const fields = "simulation#fields-and-kinds"
const otherGaps = "simulation#by-area"
const standInTopic = "images#stand-ins"

type Rules = readonly (readonly [pattern: RegExp, topic: string])[]

/** By a field's path and its warning. */
const fieldRules: Rules = [
  [/this image|stand-in/, standInTopic],
  [/appArmor|seLinux/i, "security#apparmor-selinux-and-scanners"],
  [/sysctls|volumes(\[\d+\])?\.image/, "resources#users-and-files"],
  [/GatewayClass|HTTPRoute/, "gateway#gateway-api"],
  [/ingress|backend\.resource/i, "gateway#ingress"],
  [/outside the cluster/, "network#names-outside-the-cluster"],
  [/SCTP|trafficDistribution/, "network#services"],
  [/extension API server|serves this API/, "access#apiservices"],
  [/at most \d+ Pods/, "performance#limits"],
  [
    /volume ?(attributes|is)|nfs|csi|storage|dataSource|mountOptions|raw block|drivers|volumes of/i,
    "storage#simplifications",
  ],
]

/** By the text of a message, whichever program printed it. */
const messageRules: Rules = [
  [/ORRERY_CALLS|assumed to be outside the cluster/, "own-system"],
  [/\bimage\b.* is not simulated|stand-in|placeholder/, standInTopic],
  [/is not simulated and has no effect/, "configuration#settings-that-take-effect"],
  [/Grafana|Prometheus Operator|remote_(read|write)|_sd_configs/, "monitoring#what-is-not-simulated"],
  [/security scanners/, "security#apparmor-selinux-and-scanners"],
  [/simulated packages/, "images#installing-packages"],
  [/differences between Kubernetes releases/, "kubeadm"],
  [/at most \d+ Pods/, "performance#limits"],
  [/which permits this/, "resources#capabilities"],
  [/kustomiz|resources in Git repositories/i, "helm-and-kustomize#kustomize"],
  [/^Not Simulated:/, fields],
]

/** The programs whose limits a section lists. */
const programsByTopic: Readonly<Record<string, string>> = {
  "kubectl#what-is-not-simulated": "kubectl k",
  "helm-and-kustomize#differences-from-real-helm": "helm",
  "helm-and-kustomize#kustomize": "kustomize",
  "argocd#what-is-not-simulated": "argocd",
  "docker#commands": "docker podman docker-compose",
  "kubeadm#commands": "kubeadm dpkg apt-mark apt-cache",
  "kubeadm#preparing-a-host": "modprobe sysctl swapon swapoff reboot shutdown",
  "kubeadm#the-load-balancer": "haproxy",
  "etcd#differences-from-a-real-etcd": "etcd etcdctl etcdutl",
  "runtimes#simplifications": "crictl ctr containerd runc",
  "nodejs#what-is-simulated": "node npm npx yarn",
  "alerts#what-is-simulated": "alertmanager amtool",
  "images#programs": "nginx redis-cli psql mysql mariadb agnhost stress python python3",
  "images#installing-packages": "apk apt apt-get dnf yum",
  "security#containers-as-processes": "nsenter chroot unshare",
  "access#authentication": "openssl",
  "network#dns": "dig nslookup host",
  "browser#addresses": "xdg-open",
  "follow-a-book#minikube-kind-and-k3d": "minikube kind k3d",
  "git#differences-and-limits": "git",
  "terminal#system-tools": "df free mount nc netstat ps ss",
  "terminal#yq": "yq",
  "terminal#the-shell": "bash sh bg trap umask shopt",
}

const firstMatch = (rules: Rules, text: string): string | undefined =>
  rules.find(([pattern]) => pattern.test(text))?.[1]

const topicOfProgram = (name: string): string | undefined =>
  Object.entries(programsByTopic).find(([, programs]) => programs.split(" ").includes(name))?.[0]

/** For a note on a field or a kind, such as `spec.volumes[0].nfs: not simulated: …`. */
export const topicOfField = (note: string): string => firstMatch(fieldRules, note) ?? fields

/** The words that mark a line of output as being about a gap. */
export const gapWords = /\bnot simulated\b/i

/** For a line of output that has {@link gapWords}, and the command line that printed it. */
export function topicOfOutput(line: string, command: string): string {
  if (line.startsWith("Warning: ") && /not simulated(?: yet)?:|Gateway|ingress/i.test(line)) return topicOfField(line)
  const byMessage = firstMatch(messageRules, line)
  if (byMessage) return byMessage
  const [, speaker = ""] = /^(?:-?(?:ba)?sh: )?([\w-]+): /.exec(line) ?? []
  if (speaker !== "" && !/^(error|fatal|warning|orrery)$/i.test(speaker))
    return topicOfProgram(speaker) ?? "terminal#commands"
  // What follows `--` runs in a container, so its message is not kubectl's.
  const words = `${command.split(" -- ")[1] ?? ""} ${command}`.split(/[\s|;&()'"]+/)
  return words.map(topicOfProgram).find(Boolean) ?? otherGaps
}

/** Every topic that this module can name, for the test that they exist. */
export const gapTopics = (): readonly string[] => [
  fields,
  otherGaps,
  "terminal#commands",
  ...[...fieldRules, ...messageRules].map(([, topic]) => topic),
  ...Object.keys(programsByTopic),
]
