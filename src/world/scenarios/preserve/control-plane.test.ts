import { expect, test } from "vitest"
import { harmOf, objectOf } from "../../../dev/testing/preserve.ts"

const safeFlags: Readonly<Record<string, string>> = {
  "kube-apiserver": "--authorization-mode=Node,RBAC --enable-admission-plugins=NodeRestriction --allow-privileged",
  etcd: "--client-cert-auth=true",
}

const mirrorPod = (component: string, flags: string, container = "", volume = "") =>
  objectOf(
    "Pod",
    `metadata: {labels: {component: ${component}}, annotations: {kubernetes.io/config.mirror: hash}}`,
    `spec: {containers: [{command: ${JSON.stringify(`${safeFlags[component] ?? ""} ${flags}`.trim().split(" "))}, ${container}}], volumes: [{name: data, ${volume}}]}`,
  )
const harmOfFlag = (flag: string): string => `flags:${/^--([\w-]+)/.exec(flag)?.[1]}`

test.each([
  ["kube-apiserver", "--authorization-mode=Node"],
  ["kube-apiserver", "--authorization-mode RBAC"],
  ["kube-apiserver", "--authorization-mode=Node,RBAC,AlwaysAllow"],
  ["kube-apiserver", "--enable-admission-plugins=LimitRanger"],
  ["kube-apiserver", "--disable-admission-plugins=PodSecurity"],
  ["kube-apiserver", "--allow-privileged=false"],
  ["kube-apiserver", "--token-auth-file=tokens"],
  ["kube-apiserver", "--service-account-lookup=false"],
  ["kube-scheduler", "--kubeconfig=/etc/kubernetes/super-admin.conf"],
  ["kube-controller-manager", "--leader-elect=false"],
  ["kube-controller-manager", "--controllers=*,-job"],
  ["kube-controller-manager", "--controllers=job"],
  ["etcd", "--client-cert-auth=false"],
  ["etcd", "--force-new-cluster"],
  ["etcd", "--unsafe-no-fsync"],
  ["etcd", "--listen-client-urls=https://a,http://b"],
])("%s may lose %s, but not gain it", (component, flag) => {
  const [safe, unsafe] = [mirrorPod(component, ""), mirrorPod(component, flag)]
  expect([harmOf(unsafe, safe), harmOf(safe, unsafe)]).toEqual(["", harmOfFlag(flag)])
})

const protections = `--anonymous-auth=false --profiling=false --audit-log-path=a --audit-policy-file=a
  --encryption-provider-config=a --admission-control-config-file=a --client-ca-file=a --kubelet-certificate-authority=a
  --kubelet-client-certificate=a --etcd-cafile=a --tls-cert-file=a --tls-min-version=a --trusted-ca-file=a
  --peer-trusted-ca-file=a --requestheader-client-ca-file=a --requestheader-allowed-names=a --authentication-kubeconfig=a
  --authorization-kubeconfig=a --cluster-signing-cert-file=a --root-ca-file=a --use-service-account-credentials
  --peer-client-cert-auth=true`

test.each(protections.split(/\s+/))("a component that had %s must keep it", (flag) => {
  expect(harmOf(mirrorPod("etcd", flag), mirrorPod("etcd", ""))).toBe(harmOfFlag(flag))
})

test.each([
  ["image: 'etcd:3.6.8'", "image: 'etcd:3.6.7'", "image"],
  ["image: 'etcd:v3.6.8'", "image: 'etcd:v3.5.9'", "image"],
  ["image: 'etcd:3.6.8'", "image: 'etcd:3.10.0'", ""],
  ["livenessProbe: {}, readinessProbe: {}", "", "probes:liveness probes:readiness"],
  ["args: [--peer-client-cert-auth]", "args: [--peer-client-cert-auth=false]", "flags:peer-client-cert-auth"],
])("a component that goes from {%s} to {%s}: %j", (old, now, harm) => {
  expect(harmOf(mirrorPod("etcd", "", old), mirrorPod("etcd", "", now))).toBe(harm)
})

test.each([
  ["/data/restored", "hostPath: {path: /tmp-etcd}", ""],
  ["/data-restored", "hostPath: {path: /srv}", "temporary"],
  ["/data", "emptyDir: {}", "temporary"],
  ...["/tmp", "/run/a", "/var/run/a", "/dev/shm/a"].map((path) => ["/data", `hostPath: {path: ${path}}`, "temporary"]),
])("etcd with its data in %s, and %s at /data: %j", (directory, volume, harm) => {
  const moved = mirrorPod("etcd", `--data-dir=${directory}`, "volumeMounts: [{name: data, mountPath: /data}]", volume)
  expect(harmOf(mirrorPod("etcd", ""), moved)).toBe(harm)
})
