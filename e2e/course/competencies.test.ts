// The course home claims an exam competency wherever a lesson or a task of the bank names it. These tests hold each
// claim against what is checked and what solves it, never against the text that is only read.
import { expect, test } from "vitest"
import { builtinLessons } from "../../src/cli/lesson-folders.ts"
import { loadBank } from "../../src/cli/tasks/bank.ts"
import { goalsOf } from "../../src/teaching/lessons/read/front-matter.ts"
import { frontMatterOf } from "../../src/teaching/lessons/read/split.ts"
import { domainTitles, exams } from "../../src/messages/exams.ts"
import { readLibrary } from "../../src/teaching/lessons/read/library.ts"
import { filesIn } from "../../src/tooling/site/course.ts"
import { lessonOfTask } from "../../src/teaching/practice/tasks/lesson.ts"

const workloads = /deployment|statefulset|daemonset|\bjobs?\b|replicaset|\bpods?\b/i
const rollouts = /rollout|revision|strategy|set image|maxUnavailable|template\.spec/i
const logs = /\blogs\b|journalctl/
const usage = /\btop\b|currentMetrics|usage|OOMKilled/i
const repairs = /\blogs\b|describe|set image|patch|\bedit\b|\bsed\b|set env|systemctl/
const volumes = /volume|\bpvc?s?\b|claim/i
const access = /\bcan(Any)?\(|permissions\(|rolebinding|CertificateSigningRequest/i
const networking = /service|route|reach|endpoint|curl|dns/i
const policies = /NetworkPolic/i
const ingress = /\bingress\b/i
const scheduling = /taint|tolerat|affinity|nodeSelector|nodeName|topology|requests|priorit|zone/i
const crds = /CustomResourceDefinition|\bcrds?\b|operator/i
const podSecurity = /pod-security|securityContext|privileged|runAs|capabilities/i
const isolation = /NetworkPolic|pod-security|privileged|host(PID|Path|Network)|quota/i
const kubeletAccess = /10250|10255|readOnlyPort|kubelet\/config|nodes\/proxy/
const apiAccess = /anonymous|authorization-mode|NodeRestriction|system:unauthenticated|kube-apiserver|token/i
const registries = /registry|digest|sha256|imagePullSecrets/i
const audit = /audit/i

/** What a goal or a solution mentions if it practises the competency. One without an entry cannot be claimed. */
const evidence: Readonly<Record<string, RegExp>> = {
  "K1.1": workloads,
  "K1.2": /curl|kubectl|managedFields|\/apis?\b/,
  "K1.3": scheduling,
  "K1.4": /container|image|docker|crictl/i,
  "K2.1": networking,
  "K2.2": /\bcan(Any)?\(|securityContext|pod-security|secret|certificate|token/i,
  "K2.3": repairs,
  "K2.4": volumes,
  "K3.1": /helm|kustomiz|rollout|release|image/i,
  "K3.2": repairs,
  "K4.1": /\btop\b|currentMetrics|\blogs\b|audit/i,
  "D1.1": /(docker|podman) (build|push|tag)|Dockerfile|builtImage|registry/i,
  "D1.2": workloads,
  "D1.3":
    /initContainers|sidecar|containers\.(size|exists|filter)|containers\[1\]|size\(\S*containers\)|containers\/-/i,
  "D1.4": volumes,
  "D2.1": /canary|blue|green|Recreate|strategy|weight/i,
  "D2.2": rollouts,
  "D2.3": /helm/i,
  "D2.4": /kustomiz|apply -k/i,
  "D3.1": /v1beta|v2beta|apiVersion|policy\/v1/,
  "D3.2": /probe/i,
  "D3.3": /\btop\b|currentMetrics|usage|OOMKilled|custom-columns|sort-by/i,
  "D3.4": logs,
  "D3.5": /\blogs\b|describe|debug|\bexec\b|set image|patch|\bedit\b|set env/,
  "D4.1": crds,
  "D4.2": /\bcan(Any)?\(|rolebinding|admission|pod-security|CertificateSigningRequest/i,
  "D4.3": /quota|LimitRange/i,
  "D4.4": /requests|limits|qos/i,
  "D4.5": /configmap/i,
  "D4.6": /secret/i,
  "D4.7": /serviceaccount/i,
  "D4.8": /securityContext|runAs|capabilities|readOnlyRoot/i,
  "D5.1": policies,
  "D5.2": /service|\bsvc\b|expose/i,
  "D5.3": ingress,
  "A1.1": /storageclass|provision/i,
  "A1.2": /accessModes|ReadWrite|reclaim|Retain/i,
  "A1.3": volumes,
  "A2.1": rollouts,
  "A2.2": /configmap|secret/i,
  "A2.3": /HorizontalPodAutoscaler|\bhpa\b|autoscal/i,
  "A2.4": /deployment|replicaset|statefulset|daemonset|probe|disruption|\bjobs?\b/i,
  "A2.5": /taint|tolerat|affinity|nodeSelector|nodeName|topology|requests|priorit|zone|limits/i,
  "A3.1": /route|reach|\bcni\b|kindnet|podCIDR|podIP|vxlan/i,
  "A3.2": policies,
  "A3.3": /NodePort|LoadBalancer|clusterIP|endpoint/i,
  "A3.4": /gateway|HTTPRoute/i,
  "A3.5": ingress,
  "A3.6": /coredns|Corefile|dnsPolicy|dnsConfig|nslookup|\bdig\b|kube-dns/i,
  "A4.1": /kubelet|containerd|systemctl|uncordon/i,
  "A4.2": /kube-(apiserver|scheduler|controller-manager)|etcd|kubernetes\/manifests/,
  "A4.3": usage,
  "A4.4": logs,
  "A4.5": /route|reach|endpoint|kube-proxy|kindnet|dns|targetPort|selector|NetworkPolic/i,
  "A5.1": access,
  "A5.2": /swap|sysctl|modprobe|br_netfilter|ip_forward/,
  "A5.3": /kubeadm/,
  "A5.4": /kubeadm (upgrade|certs)|drain|cordon|unschedulable|snapshot/,
  "A5.5": /join.*--control-plane|control-plane-endpoint|controlPlaneEndpoint|haproxy|member add/i,
  "A5.6": /helm|kustomiz|apply -k/i,
  "A5.7": /\bcni\b|\bcsi\b|\bcri\b|crictl|containerd|cri-o|crio|runtime|kindnet/i,
  "A5.8": crds,
  "C1.4": isolation,
  "C1.5": /Dockerfile|registry|digest|sha256/i,
  "C2.1": apiAccess,
  "C2.4": kubeletAccess,
  "C2.5": /seccomp|runc|crictl|containerd\.sock/i,
  "C2.7": podSecurity,
  "C2.8": /etcd/,
  "C2.9": /NetworkPolic|vxlan|8472/i,
  "C2.10": /kubeconfig|kubectl config|token/i,
  "C2.11": /hostPath|encrypt/i,
  "C3.1": podSecurity,
  "C3.2": /pod-security/,
  "C3.3": /token|certificate|anonymous/i,
  "C3.4": access,
  "C3.5": /secret/i,
  "C3.6": isolation,
  "C3.7": audit,
  "C3.8": policies,
  "C4.1": isolation,
  "C4.3": /quota|LimitRange/i,
  "C4.4": /securityContext|seccomp|privileged|token/i,
  "C4.5": policies,
  "C4.6": /secret/i,
  "C4.7": /privileged|hostPath|hostPID|escalat|cluster-admin|pod-security/i,
  "C5.1": registries,
  "C5.2": registries,
  "C5.5": /certificate|openssl|certs/i,
  "C5.6": /tls|NetworkPolic/i,
  "C5.7": /admission|pod-security/i,
  "S1.1": policies,
  "S1.3": /\btls\b/i,
  "S1.4": kubeletAccess,
  "S2.1": access,
  "S2.2": /serviceaccount|token/i,
  "S2.3": apiAccess,
  "S2.4": /kubeadm upgrade/,
  "S3.3": /iptables|NodePort|LoadBalancer|hostNetwork|hostPort|readOnlyPort/,
  "S3.4": /seccomp/i,
  "S4.1": podSecurity,
  "S4.2": /secret/i,
  "S4.3": isolation,
  "S5.1": /Dockerfile|(docker|podman) build/,
  "S5.3": registries,
  "S6.3": audit,
  "S6.4": /readOnlyRoot/,
  "S6.5": audit,
}

const ids = Object.values(exams).flatMap((domains) =>
  Object.entries(domains).flatMap(([domain, names]) => names.map((_, i) => `${domain}.${i + 1}`)),
)
const unsupported = (name: string, claims: readonly string[], text: string): readonly string[] =>
  claims.filter((id) => !ids.includes(id) || !evidence[id]?.test(text)).map((id) => `${name}: ${id}`)

const files = filesIn(builtinLessons)
const lessons = readLibrary(files).courses.flatMap((track) => track.lessons)

/** A lesson's goals, the code in its tasks and hints, and its solutions. */
function checkedIn(folder: string): string {
  const source = files[`${folder}/lesson.md`] ?? ""
  const head = frontMatterOf(source)?.head
  const goals = (head ? goalsOf(head) : []).map((goal) => [
    head?.let,
    goal.let,
    goal.expect,
    goal.test,
    goal.unless?.map(({ when }) => when),
  ])
  const tasks = source.match(/^:::(check|hint|requirement)\b[^]*?^:::$/gm) ?? []
  const code = tasks.flatMap((task) => task.match(/```[^]*?```|`[^`\n]+`/g) ?? [])
  const solutions = Object.entries(files).filter(([path]) => path.startsWith(`${folder}/solve`))
  return JSON.stringify([goals, code, solutions.map(([, text]) => text)])
}

test("a lesson names a competency only if one of its checked tasks practises it @medium", () => {
  expect(lessons.flatMap(({ id, folder, exam = [] }) => unsupported(id, exam, checkedIn(folder)))).toEqual([])
})

/** The competencies of the lessons that a lesson needs, directly or not. */
const taughtBefore = ({ needs }: (typeof lessons)[number]): readonly string[] =>
  lessons.filter(({ id }) => needs.includes(id)).flatMap((needed) => [...(needed.exam ?? []), ...taughtBefore(needed)])

// An exam's path consists of the lessons that name its competencies, so a missing name leaves the lesson off the path.
// A task may also use something that the lesson itself does not practise. Then an earlier lesson must have taught it.
test("a lesson names the competencies of the tasks that review it", () => {
  const bank = loadBank()
  const missing = lessons.flatMap((lesson) => {
    const { id, folder, exam = [], review = [] } = lesson
    const isEarlier = (competency: string): boolean =>
      !evidence[competency]?.test(checkedIn(folder)) && taughtBefore(lesson).includes(competency)
    return bank
      .filter((task) => review.includes(task.id))
      .flatMap((task) =>
        task.competencies
          .filter((competency) => !exam.includes(competency) && !isEarlier(competency))
          .map((competency) => `${id} lacks ${competency}, which its review ${task.id} has`),
      )
  })
  expect(missing).toEqual([])
})

test("every task of the bank leads to a lesson", () => {
  expect(loadBank().flatMap((task) => (lessonOfTask(task, lessons) ? [] : task.id))).toEqual([])
})

test.each(["CKAD", "CKA"])("a lesson practises each competency of the %s", (name) => {
  const named = lessons.flatMap(({ exam = [] }) => exam)
  const ofExam = ids.filter((id) => Object.keys(exams[name] ?? {}).some((domain) => id.startsWith(`${domain}.`)))
  expect(ofExam).not.toEqual([])
  expect(ofExam.filter((id) => !named.includes(id))).toEqual([])
})

test("for each competency that the bank names, the checks or the solution of a task practise it", () => {
  const checked = (text: string): string => (text.match(/^(checks|solution):[^]*?(?=^\w|$(?![^]))/gm) ?? []).join("\n")
  const bank = loadBank()
  const isPractised = (id: string): boolean =>
    bank.some((task) => task.competencies.includes(id) && unsupported(task.id, [id], checked(task.text)).length === 0)
  expect([...new Set(bank.flatMap(({ competencies }) => competencies))].filter((id) => !isPractised(id))).toEqual([])
})

test("every domain has a title", () => {
  expect(Object.keys(domainTitles)).toEqual(Object.values(exams).flatMap((domains) => Object.keys(domains)))
})
