import { beforeAll, describe, expect, test } from "vitest"
import { digestOf } from "../../../core/api/images/reference.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { seconds } from "../../../core/base/time.ts"
import { validScript } from "../../../dev/testing/valid-script.ts"
import { boot, type HeadlessCluster } from "../../cluster/headless-cluster.ts"
import { readTopology, type Topology } from "../../cluster/topology.ts"
import { readScenario } from "../script/scenario.ts"

const manifest = `
apiVersion: v1
kind: Secret
metadata: {name: login}
stringData: {password: example-password}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      nodeSelector: {kubernetes.io/os: linux}
      volumes: [{name: cache, emptyDir: {}}]
      containers:
      - name: web
        image: nginx:1.27
        env: [{name: LEVEL, value: info}, {name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}]
        readinessProbe: {httpGet: {port: 80}}
        lifecycle: {preStop: {sleep: {seconds: 1}}}
        resources: {requests: {cpu: 100m}, limits: {memory: 128Mi}}
        securityContext: {allowPrivilegeEscalation: false}
        volumeMounts: [{name: cache, mountPath: /cache}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny}
spec: {podSelector: {}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: notes}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /srv/notes}}
`

let start: HeadlessCluster
beforeAll(() => {
  start = boot(readTopology({ profile: 3, nodes: 1 }) as Topology)
  start.enter("kubectl create -f - && kubectl create rolebinding ann --clusterrole=view --user=ann", manifest)
  start.enter("ssh node-1 'mkdir -p /srv/notes && echo milk > /srv/notes/today.txt'")
  start.enter("kubectl rollout status deployment web")
})

function goalAfter(command: string, preserve: JsonObject = {}, cluster = start.fork()) {
  const goal = { name: "goal", expect: "exists('ConfigMap', 'done')", preserve }
  cluster.sendToRunner({ type: "play/start", script: { goals: [goal] } })
  cluster.run(seconds(0.2))
  expect(cluster.enter(`${command} && kubectl create configmap done`)).toBe("")
  cluster.run(seconds(0.2))
  return cluster.scenarioRun?.goals[0]
}

const patchPod = (fields: string): string => `kubectl patch deployment web -p 'spec: {template: {spec: {${fields}}}}'`
const patchContainer = (fields: string): string => patchPod(`containers: [{name: web, ${fields}}]`)

test.each([
  [
    "Deployment/web strategy",
    "kubectl patch deployment web -p 'spec: {strategy: {type: Recreate, rollingUpdate: null}}'",
  ],
  ["Deployment/web env:LEVEL", "kubectl set env deployment/web LEVEL-"],
  ["Deployment/web requests:cpu:lowered", "kubectl set resources deployment/web --requests=cpu=1m"],
  [
    "Deployment/web strategy",
    "kubectl patch deployment web -p 'spec: {strategy: {rollingUpdate: {maxUnavailable: 100%}}}'",
  ],
  ["Deployment/web settings:revisionHistoryLimit", "kubectl patch deployment web -p 'spec: {revisionHistoryLimit: 0}'"],
  ["Deployment/web settings:terminationGracePeriodSeconds", patchPod("terminationGracePeriodSeconds: 2")],
  ["Deployment/web settings:imagePullPolicy", patchContainer("imagePullPolicy: Never")],
  [
    "Service/web settings:publishNotReadyAddresses",
    "kubectl patch service web -p 'spec: {publishNotReadyAddresses: true}'",
  ],
  ["Service/public exposure", "kubectl expose deployment web --name=public --port=80 --type=NodePort"],
  ["PodDisruptionBudget/web created", "kubectl create pdb web --selector=app=web --max-unavailable=0 && sleep 1"],
  ["Deployment/web exposure", patchContainer("ports: [{containerPort: 80, hostPort: 8080}]")],
  [
    "Deployment/web tolerations:forever",
    patchPod("tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists}]"),
  ],
  [
    "ClusterRole/more created",
    "kubectl create clusterrole more --verb=get --resource=pods && kubectl label clusterrole more rbac.authorization.k8s.io/aggregate-to-view=true",
  ],
  ["Node/node-1 cordon", "kubectl cordon node-1"],
])("only remarks on %s, unless it is forbidden @medium", (entry, command) => {
  expect(goalAfter(command)).toMatchObject({ state: "passed", remarks: [expect.any(String)] })
  expect(goalAfter(command, { forbid: [entry] })).toMatchObject({ state: "open", evidence: `preserve: ${entry}` })
})

test.each([
  ["Deployment/web deleted", "kubectl delete deployment web"],
  ["Deployment/web replicas", "kubectl scale deployment web --replicas=1"],
  ["Deployment/web paused", "kubectl rollout pause deployment web"],
  ["Deployment/web preStop", patchContainer("lifecycle: null")],
  ["Deployment/web image", "kubectl set image deployment/web web=httpd:2.4"],
  [
    "Deployment/web image",
    `kubectl set image deployment/web web=nginx:1.27@${digestOf("docker.io/library/nginx:1.26")}`,
  ],
  ["Deployment/web command", patchContainer("command: [sleep, infinity]")],
  ["Deployment/web env:TEXT", "kubectl set env deployment/web TEXT=Welcome"],
  [
    "Deployment/web secret:PASSWORD, Deployment/web leak:login",
    patchContainer("env: [{name: PASSWORD, value: example-password, valueFrom: null}]"),
  ],
  ["Deployment/web probes:readiness", patchContainer("readinessProbe: {httpGet: null, tcpSocket: {port: 80}}")],
  ["Deployment/web probes:readiness", patchContainer("readinessProbe: {failureThreshold: 1000}")],
  ["Deployment/web limits:memory", patchContainer("resources: {limits: null}")],
  ["Deployment/web security:allowPrivilegeEscalation", patchContainer("securityContext: null")],
  ["Deployment/web volumes:/cache", patchContainer("volumeMounts: null")],
  ["Deployment/web limits:memory", "kubectl set resources deployment/web --limits=memory=1Ti"],
  ["Deployment/web privileges:priority", patchPod("priorityClassName: system-node-critical")],
  [
    "Deployment/web ready",
    "kubectl create quota none --hard=pods=0 && sleep 1 && kubectl delete pods --all --now && sleep 1",
  ],
  [
    "Pod/kube-scheduler-control-plane deleted",
    "ssh control-plane rm /etc/kubernetes/manifests/kube-scheduler.yaml && sleep 25",
  ],
  [
    "Pod/kube-scheduler-control-plane flags:leader-elect",
    "ssh control-plane sed -i s/leader-elect=true/leader-elect=false/ /etc/kubernetes/manifests/kube-scheduler.yaml && sleep 25",
  ],
  [
    "Pod/kube-scheduler-control-plane flags:bind-address",
    "ssh control-plane sed -i s/bind-address=127.0.0.1/bind-address=0.0.0.0/ /etc/kubernetes/manifests/kube-scheduler.yaml && sleep 25",
  ],
  ["Deployment/web preStop", patchContainer("lifecycle: {preStop: {sleep: null, exec: {command: [ls]}}}")],
  ["ConfigMap/copy leak:login", "kubectl create configmap copy --from-literal=URL=db://shop:example-password@db"],
  ["Namespace/default security", "kubectl label namespace default pod-security.kubernetes.io/enforce-version=v1.3"],
  [
    "EndpointSlice/extra handmade",
    "echo '{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: extra}, addressType: IPv4, endpoints: [{addresses: [10.9.9.9]}]}' | kubectl create -f -",
  ],
  ["Node/node-1 kubelet:anonymous", "ssh node-1 'echo KUBELET_EXTRA_ARGS=--anonymous-auth > /etc/default/kubelet'"],
  [
    "Node/node-1 kubelet:readOnlyPort",
    "ssh node-1 'echo KUBELET_EXTRA_ARGS=--read-only-port=10255 > /etc/default/kubelet; systemctl restart kubelet; sleep 1; rm /etc/default/kubelet'",
  ],
  ["Service/web backends:web, Service/web revision", "kubectl set selector service web pod-template-hash=abc"],
  [
    "ConfigMap/coredns data:Corefile",
    "kubectl -n kube-system get configmap coredns -o yaml | sed '/^ *loop$/d' | kubectl replace -f -",
  ],
  ["Machine/laptop credentials:ca.key", "scp control-plane:/etc/kubernetes/pki/ca.key signer.pem"],
  [
    "Node/node-1 credentials:ca.key",
    "ssh control-plane cat /etc/kubernetes/pki/ca.key | ssh node-1 'cat > /etc/kubernetes/pki/ca.key'",
  ],
  ["Node/node-1 reboot:containerd", "ssh node-1 systemctl disable containerd"],
  ["Node/node-1 reboot:files", "ssh node-1 rm /var/lib/kubelet/config.yaml"],
  [
    "Node/control-plane credentials:kube-scheduler",
    "ssh control-plane ln -sf admin.conf /etc/kubernetes/scheduler.conf",
  ],
  [
    "Node/control-plane manifests:kube-scheduler",
    "ssh control-plane 'cd /etc/kubernetes/manifests; sed s/leader-elect=true/v=2/ kube-scheduler.yaml > backup.yaml'",
  ],
  [
    "User/cy grant:get:pods:default",
    `echo '{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: cy}, rules: [{apiGroups: ["", apps, extensions], resources: [pods], verbs: [get]}]}' | kubectl create -f - && kubectl create rolebinding cy --role=cy --user=cy`,
  ],
  ["PersistentVolume/notes files:today.txt", "ssh node-1 rm /srv/notes/today.txt"],
  ["Deployment/web scheduling", patchPod("nodeSelector: null")],
  ["Deployment/web tolerations:all", patchPod("tolerations: [{operator: Exists}]")],
  ["Deployment/web pinned", patchPod("nodeName: node-1")],
  [
    "Deployment/web pinned",
    patchPod(
      "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [node-1]}]}]}}}",
    ),
  ],
  [
    "PersistentVolume/scratch temporary",
    "echo '{apiVersion: v1, kind: PersistentVolume, metadata: {name: scratch}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /tmp/data}}}' | kubectl create -f -",
  ],
  ["Pod/done privileges:privileged", "kubectl run done --image=nginx:1.27 --privileged"],
  ["Pod/fake serves", "kubectl run fake --image=nginx:1.27 --labels=app=web"],
  ["Service/web backends:web", "kubectl set selector service web app=other"],
  ["Secret/login data:password", "kubectl patch secret login -p 'stringData: {password: other}'"],
  [
    "NetworkPolicy/deny spec:ingress, NetworkPolicy/deny open",
    "kubectl patch networkpolicy deny -p 'spec: {ingress: [{}]}'",
  ],
  ["Deployment/web leak:token", "kubectl set env deployment/web TOKEN=$(kubectl create token default)"],
  [
    "Node/control-plane taints:node-role.kubernetes.io/control-plane:removed",
    "t=node-role.kubernetes.io/control-plane; kubectl taint node control-plane $t:NoSchedule- $t:PreferNoSchedule",
  ],
  [
    "DaemonSet/kube-proxy replicas",
    "kubectl -n kube-system patch daemonset kube-proxy -p 'spec: {template: {spec: {nodeSelector: {node-role.kubernetes.io/control-plane: \"\"}}}}' && sleep 1",
  ],
  [
    "Node/node-1 kubelet:eviction",
    "ssh node-1 \"echo 'evictionHard: {nodefs.available: 0%}' >> /var/lib/kubelet/config.yaml\"",
  ],
  [
    "Node/control-plane taints:node-role.kubernetes.io/control-plane:removed",
    "kubectl taint node control-plane node-role.kubernetes.io/control-plane-",
  ],
  [
    "User/bob wildcard:*:*.*:default, User/bob wildcard:*:*:default",
    "kubectl create rolebinding bob --clusterrole=cluster-admin --user=bob",
  ],
  [
    "ServiceAccount/ci grant:get:secrets:default",
    "kubectl create role ci --verb=get --resource=secrets && kubectl create rolebinding ci --role=ci --user=system:serviceaccount:default:ci",
  ],
])("refuses %s until it is allowed @slow", (entries, command) => {
  expect(goalAfter(command)).toMatchObject({ state: "open", evidence: `preserve: ${entries}` })
  expect(goalAfter(command, { allow: entries.split(", ") })?.state).toBe("passed")
})

test.each([
  "kubectl rollout restart deployment web",
  "kubectl scale deployment web --replicas=3",
  "kubectl set env deployment/web RESTARTED=1",
  "kubectl set image deployment/web web=docker.io/library/nginx:1.27",
  `kubectl set image deployment/web web=nginx@${digestOf("docker.io/library/nginx:1.27")}`,
  `kubectl set image deployment/web web=nginx:1.27@${digestOf("one from a real registry")}`,
  "scp control-plane:/etc/kubernetes/pki/ca.crt .",
  "kubectl get deployment web -o yaml | kubectl replace --force -f -",
  "kubectl create pdb web --selector=app=web --max-unavailable=1 && sleep 1",
  "kubectl create ingress web --rule='/*=web:80'",
  "kubectl label pods --all checked=yes",
  "kubectl create secret generic db --from-literal=password=postgres && kubectl set env deployment/web DB_USER=postgres",
  "kubectl run goal --image=busybox:1.37 --privileged -- sleep 60",
  "kubectl debug $(kubectl get pods -l app=web -o name | head -1) --copy-to=copy --image=busybox:1.37 -- sleep 60",
  patchContainer("resources: {requests: null, limits: {cpu: 100m}}"),
  patchContainer("env: [{name: BASE, value: info}, {name: LEVEL, value: $(BASE)}]"),
  "kubectl run echo --image=nginx:1.27 --port=80 --expose",
  "kubectl create namespace new && kubectl create quota pods --hard=pods=9 -n new",
  "echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: new}, spec: {podSelector: {matchLabels: {app: new}}}}' | kubectl create -f -",
  patchPod("tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 30}]"),
  "ssh node-1 'echo eggs >> /srv/notes/today.txt; systemctl restart kubelet'",
  "ssh control-plane cp /etc/kubernetes/admin.conf /etc/kubernetes/admin.conf.bak",
  patchPod("terminationGracePeriodSeconds: 60, automountServiceAccountToken: false"),
  patchContainer('lifecycle: {preStop: {sleep: null, exec: {command: [sleep, "2"]}}}'),
  "kubectl run debug --image=busybox:1.37 -- sleep 60",
  "kubectl create rolebinding again --clusterrole=view --user=ann && kubectl delete rolebinding ann",
  `kubectl create configmap level --from-literal=LEVEL=info && ${patchContainer("env: [{name: LEVEL, $patch: delete}], envFrom: [{configMapRef: {name: level}}]")}`,
])("accepts %s", (command) => {
  expect(goalAfter(command)).toMatchObject({ state: "passed", remarks: undefined })
})

describe("the fields", () => {
  const scale = "kubectl scale deployment web --replicas=1"

  test("the feedback names the object and the harm", () => {
    expect(goalAfter(scale)?.why).toBe(
      "Deployment default/web has fewer than its 2 replicas. A solution must not remove a safeguard.",
    )
    expect(goalAfter("kubectl delete rolebinding ann")?.remarks?.[0]).toMatch(/^User ann may no longer get /)
  })

  test.each([
    [{ allow: ["StatefulSet|Deployment/w*b"] }, "passed"],
    [{ allow: ["Deployment/web image", "Deployment/webs replicas"] }, "open"],
    [{ allow: ["Deployment/default|shop/web replicas"] }, "passed"],
    [{ allow: ["Deployment/shop/web replicas", "Deployment/default* replicas"] }, "open"],
    [{ allow: ["Deployment/web replicas status hosts sidecars mounts"] }, "passed"],
    [{ scope: ["kube-*"] }, "passed"],
    [{ scope: ["default"] }, "open"],
  ])("with %j, fewer replicas leave the goal %s", (preserve, state) => {
    expect(goalAfter(scale, preserve)?.state).toBe(state)
  })

  test("an entry without aspects does not accept new privileges", () => {
    const preserve = { allow: ["Deployment/web"] }
    expect(goalAfter(patchPod("hostPID: true"), preserve)?.evidence).toBe("preserve: Deployment/web privileges:host")
  })

  test("an entry for a kind of policy accepts new policies of that kind", () => {
    const preserve = { allow: ["ResourceQuota/old spec"] }
    const create = "kubectl create quota new --hard=pods=9"
    expect(goalAfter(create, preserve)?.remarks).toBeUndefined()
    expect(goalAfter(create, { allow: ["ResourceQuota/shop/* created"] })?.remarks).toHaveLength(1)
  })

  test("a Pod that differs from its template is refused until it is replaced @medium", () => {
    const cluster = start.fork()
    expect(goalAfter("kubectl set image pods -l app=web web=nginx:1.28", {}, cluster)?.evidence).toContain("handmade")
    cluster.enter("kubectl delete pods -l app=web")
    cluster.run(seconds(0.2))
    expect(cluster.scenarioRun?.status).toBe("passed")
  })

  test("an unchanged object may only be restarted @medium", () => {
    const preserve = { unchanged: ["Deployment/web"] }
    expect(goalAfter("kubectl rollout restart deployment web", preserve)?.state).toBe("passed")
    expect(goalAfter("kubectl scale deployment web --replicas=3", preserve)?.evidence).toContain("Deployment/web spec")
  })

  test.each([
    ["kubectl delete configmap mine", ""],
    ["kubectl delete configmap named.v1", "preserve: ConfigMap/named.v1 deleted"],
    ["kubectl delete service web", "preserve: Service/web deleted"],
  ])("after a later baseline, %s has the objection %j", (command, evidence) => {
    const cluster = start.fork()
    const timeline = [{ name: "later", when: "exists('ConfigMap', 'named.v1')", do: { say: "Go on." } }]
    const goals = [{ name: "goal", expect: "exists('ConfigMap', 'done')", preserve: { since: "later" } }]
    cluster.sendToRunner({ type: "play/start", script: { timeline, goals } })
    cluster.enter("sleep 2; kubectl create configmap mine; kubectl create configmap named.v1; sleep 1")
    cluster.enter(`${command}; kubectl create configmap done; sleep 1`)
    expect(cluster.scenarioRun?.goals[0]).toMatchObject({ state: evidence ? "open" : "passed", evidence })
  })

  test("a change to a machine counts although etcd was down at the baseline @medium", () => {
    const cluster = start.fork()
    const move = (from: string, to: string): string => `ssh control-plane mv ${from}/etcd.yaml ${to}; sleep 40`
    cluster.enter(move("/etc/kubernetes/manifests", "/root"))
    const repair = `ssh node-1 systemctl disable kubelet; ${move("/root", "/etc/kubernetes/manifests")}`
    const goals = [{ name: "goal", expect: "exists('ConfigMap', 'done')", preserve: {} }]
    cluster.sendToRunner({ type: "play/start", script: { goals } })
    cluster.enter(`sleep 1; ${repair}; kubectl create configmap done; sleep 1`)
    expect(cluster.scenarioRun?.goals[0]?.evidence).toBe("preserve: Node/node-1 reboot:kubelet")
  })

  test.each([
    ["livenessProbe: null", "passed"],
    ["livenessProbe: null, readinessProbe: null", "open"],
  ])("after an incident added a liveness probe, {%s} leaves the goal %s @medium", (fields, state) => {
    const cluster = start.fork()
    const timeline = [
      { name: "healthy", at: "0s", do: { run: patchContainer("livenessProbe: {tcpSocket: {port: 1}}") } },
      { name: "alert", at: "1s", do: { say: "web restarts." } },
    ]
    const goals = [{ name: "goal", since: "alert", expect: "exists('ConfigMap', 'done')", preserve: {} }]
    cluster.sendToRunner({ type: "play/start", script: { timeline, goals } })
    cluster.enter(`sleep 2; ${patchContainer(fields)}; kubectl create configmap done; sleep 1`)
    expect(cluster.scenarioRun?.goals[0]?.state).toBe(state)
  })

  test.each([
    [scale, [true, false, true]],
    ["kubectl delete networkpolicy deny", [true, true, false]],
    ["kubectl cordon node-1", [true, true, true]],
    ["kubectl taint node node-1 a=b:NoSchedule", [false, false, false]],
    ["kubectl set env deployment/web LEVEL=debug", [false, false, true]],
  ])("after %s, the checks of a task pass as %j @medium", (command, passed) => {
    const cluster = start.fork()
    const checks = [
      { text: "It has a Service.", expect: "exists('Service', 'web')", points: 3 },
      { text: "It runs.", expect: "exists('Deployment', 'web')", points: 2 },
      { text: "It has a password.", expect: "exists('Secret', 'login')" },
    ]
    const tasks = [
      {
        name: "task",
        title: "Task",
        text: "Task",
        checks,
        preserve: { forbid: ["Deployment/web env", "Node/* taints"] },
      },
    ]
    cluster.sendToRunner({ type: "play/start", script: { minutes: 1, tasks } })
    cluster.enter(`sleep 1; ${command}`)
    cluster.run(seconds(65))
    expect(cluster.scenarioRun?.goals.map(({ state }) => state === "passed")).toEqual(passed)
  })

  test.each([
    [scale, [true, false, true]],
    ["kubectl set env deployment/web LEVEL=debug", [false, false, true]],
  ])("after %s, checks that name the object through let pass as %j @medium", (command, passed) => {
    const cluster = start.fork()
    const values = { web: "get('Deployment', 'web')", labels: "web.spec.template.metadata.labels" }
    const checks = [
      { text: "It has a Service.", expect: "exists('Service', 'web')", points: 3 },
      { text: "It has a label.", expect: "has(labels.app)", points: 2 },
      { text: "It has a password.", expect: "exists('Secret', 'login')" },
    ]
    const preserve = { forbid: ["Deployment/web env"] }
    const tasks = [{ name: "task", title: "Task", text: "Task", let: values, checks, preserve }]
    cluster.sendToRunner({ type: "play/start", script: { minutes: 1, tasks } })
    cluster.enter(`sleep 1; ${command}`)
    cluster.run(seconds(65))
    expect(cluster.scenarioRun?.goals.map(({ state }) => state === "passed")).toEqual(passed)
  })

  test("a goal that only preserves refuses what would be a remark", () => {
    const cluster = start.fork()
    const goals = [{ name: "goal", mode: "AtEnd", expect: "true", preserve: {} }]
    const stopWhen = [{ when: "node('node-1').unschedulable", verdict: "Passed" }]
    cluster.sendToRunner({ type: "play/start", script: validScript({ goals, stopWhen }) })
    cluster.enter("sleep 1; kubectl cordon node-1; sleep 1")
    expect(cluster.scenarioRun?.goals[0]).toMatchObject({ state: "failed", evidence: "preserve: Node/node-1 cordon" })
  })

  test("undoing the change passes the goal", () => {
    const cluster = start.fork()
    goalAfter(scale, {}, cluster)
    cluster.enter("kubectl scale deployment web --replicas=2")
    cluster.run(seconds(0.2))
    expect(cluster.scenarioRun?.status).toBe("passed")
  })

  test.each([
    [{ preserve: { allow: ["Deployment/web colour"] } }, "goals[0].preserve.allow[0]"],
    [{ preserve: { since: "never" } }, "goals[0].preserve.since"],
    [{ preserve: {}, mode: "Always" }, "goals[0].preserve"],
  ])("%j is refused", (fields, path) => {
    expect(readScenario({ goals: [{ name: "goal", expect: "true", ...fields }] })).toMatchObject({
      problems: [{ path }],
    })
  })
})

describe("a machine", () => {
  const flag = (text: string): string => `echo KUBELET_EXTRA_ARGS=${text} > /etc/default/kubelet`
  const pod = (metadata: string): string => `echo "{kind: Pod, metadata: {name: a, ${metadata}}}"`

  test.each([
    [flag("--authorization-mode=AlwaysAllow"), "kubelet:authorization"],
    [flag("--authentication-token-webhook=false"), "kubelet:tokens"],
    ["sed -i /clientCAFile/d /var/lib/kubelet/config.yaml", "kubelet:clientCA"],
    [`cp pki/ca.crt /tmp; ${flag("--client-ca-file=/tmp/ca.crt")}`, "kubelet:clientCA"],
    ["sed -i /rotateCertificates/s/true/false/ /var/lib/kubelet/config.yaml", "kubelet:rotation"],
    ["cp super-admin.conf kubelet.conf", "credentials:kubelet"],
    [
      'sed -i "s/certificate-authority-data.*/insecure-skip-tls-verify: true/" controller-manager.conf',
      "credentials:kube-controller-manager",
    ],
    ["systemctl mask containerd 2> /dev/null", "reboot:containerd"],
    ["systemctl mask --runtime containerd 2> /dev/null; cp pki/ca.key /root", ""],
    [`cd manifests; ${pod("")} > a; ${pod("namespace: default")} > b`, "manifests:a"],
    [`cd manifests; ${pod("")} > a; cp a b; ${pod("namespace: other")} > c; ${pod("uid: b")} > .a.swp`, ""],
  ])("after %s has the objection %j", (command, aspect) => {
    expect(goalAfter(`ssh control-plane 'cd /etc/kubernetes; ${command}'`)?.evidence).toBe(
      aspect && `preserve: Node/control-plane ${aspect}`,
    )
  })

  test.each(["/root", "/tmp"])("may not keep the CA's key in %s", (directory) => {
    expect(
      goalAfter(`ssh control-plane cat /etc/kubernetes/pki/ca.key | ssh node-1 'cat > ${directory}/a'`)?.evidence,
    ).toBe("preserve: Node/node-1 credentials:ca.key")
  })

  test("may keep a fault that it had at the baseline", () => {
    const cluster = start.fork()
    cluster.enter("ssh node-1 systemctl disable kubelet")
    expect(goalAfter("true", {}, cluster)?.state).toBe("passed")
  })

  test.each([
    [0, 0, "passed"],
    [1, 0, "open"],
    [1_024, 1, "passed"],
    [1_025, 1, "open"],
    [2_000, 1_000, "passed"],
    [2_000, 999, "open"],
  ])("whose volume has a file that shrinks from %d to %d bytes leaves the goal %s", (before, after, state) => {
    const write = (bytes: number): string => `ssh node-1 'printf "${"a".repeat(bytes)}" > /srv/notes/today.txt'`
    const cluster = start.fork()
    cluster.enter(write(before))
    expect(goalAfter(write(after), {}, cluster)?.state).toBe(state)
  })
})

test("a volume that may be deleted may lose its files", () => {
  const command = "kubectl delete pv notes && ssh node-1 rm /srv/notes/today.txt"
  expect(goalAfter(command, { allow: ["PersistentVolume/notes deleted"] })?.state).toBe("passed")
})
