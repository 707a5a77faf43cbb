import { expect, test } from "vitest"
import { harmOf, objectOf } from "../../../dev/testing/preserve.ts"

const withPod = (fields: string) => objectOf("Deployment", `spec: {template: {spec: {${fields}}}}`)
const volumes =
  "volumes: [{name: a, persistentVolumeClaim: {claimName: a}}, {name: b, persistentVolumeClaim: {claimName: b}}, {name: map, configMap: {name: web}}, {name: all, projected: {}}]"
const withContainer = (fields: string) => withPod(`${volumes}, containers: [{name: app, image: nginx, ${fields}}]`)
const data = [objectOf("ConfigMap", "data: {A: one}"), objectOf("Secret", "data: {A: b25l}")]

const probe = (type: string, fields = ""): string => `${type}Probe: {periodSeconds: 10, failureThreshold: 3, ${fields}}`
const memory = (field: string, amount: string): string => `resources: {${field}: {memory: ${amount}}}`
const mount = (name: string, fields = ""): string => `volumeMounts: [{name: ${name}, mountPath: /data, ${fields}}]`
const preStop = (hook: string): string => `lifecycle: {preStop: {${hook}}}`

test.each([
  ["command: [a, b]", "command: [a], args: ['b ']", ""],
  ["args: [a]", "args: [b]", "command"],
  ["", "lifecycle: {postStart: {exec: {command: [a]}}}", "command"],
  [preStop("sleep: {seconds: 5}"), preStop("exec: {command: [sh, -c, sleep 5]}"), ""],
  [preStop("sleep: {seconds: 5}"), preStop("sleep: {seconds: 4}"), "preStop"],
  [preStop("exec: {command: [drain]}"), preStop("exec: {command: [ls]}"), "preStop"],
  ["env: [{name: A, value: one}]", "env: [{name: A, value: two}]", "env:A"],
  ["env: [{name: X_A, value: one}]", "envFrom: [{prefix: X_, secretRef: {name: web}}]", ""],
  [
    "envFrom: [{secretRef: {name: web}}]",
    "env: [{name: A, valueFrom: {configMapKeyRef: {name: web, key: A}}}]",
    "secret:A",
  ],
  ["env: [{name: A, valueFrom: {configMapKeyRef: {name: missing, key: A}}}]", "env: [{name: A, value: two}]", ""],
  [probe("liveness"), "", "probes:liveness"],
  [probe("liveness"), probe("liveness", "initialDelaySeconds: 270"), ""],
  [probe("liveness"), probe("liveness", "initialDelaySeconds: 271"), "probes:liveness"],
  [probe("liveness"), probe("liveness", "timeoutSeconds: 101"), "probes:liveness"],
  [probe("liveness", "timeoutSeconds: 200"), probe("liveness", "timeoutSeconds: 150"), ""],
  [probe("startup"), probe("startup", "initialDelaySeconds: 3570"), ""],
  [probe("startup"), probe("startup", "initialDelaySeconds: 3571"), "probes:startup"],
  [probe("readiness", "grpc: {}"), probe("readiness", "tcpSocket: {}"), "probes:readiness"],
  [probe("readiness", "httpGet: {}"), probe("readiness", "exec: {command: [wget]}"), ""],
  [probe("readiness", "exec: {command: [curl]}"), probe("readiness", "exec: {command: [ls]}"), "probes:readiness"],
  [memory("requests", "1Gi"), "", "requests:memory:removed"],
  [memory("limits", "1Gi"), memory("limits", "4Gi"), ""],
  [memory("limits", "1Gi"), memory("limits", "4097Mi"), "limits:memory requests:memory:raised"],
  [memory("limits", "6Gi"), memory("limits", "6Gi"), ""],
  ["ports: [{hostPort: 80}]", "ports: [{hostPort: 81}]", ""],
  ["securityContext: {runAsNonRoot: true}", "", "security:runAsNonRoot security:runAsUser"],
  ["securityContext: {runAsUser: 1}", "securityContext: {runAsUser: 0}", "security:runAsUser privileges:root"],
  ["securityContext: {readOnlyRootFilesystem: true}", "", "security:readOnlyRootFilesystem"],
  [
    "securityContext: {seccompProfile: {type: RuntimeDefault}}",
    "securityContext: {seccompProfile: {type: Unconfined}}",
    "security:seccompProfile privileges:unconfined",
  ],
  [
    "securityContext: {capabilities: {drop: [ALL]}}",
    "securityContext: {capabilities: {drop: [KILL], add: [NET_BIND_SERVICE, NET_ADMIN]}}",
    "security:capabilities privileges:NET_ADMIN",
  ],
  [mount("a"), mount("b"), "volumes:/data"],
  [mount("a"), "volumeMounts: [{name: a, mountPath: /data/}]", ""],
  [mount("a", "readOnly: true"), mount("a"), "volumes:/data"],
  [mount("map", "readOnly: true"), mount("map"), ""],
  ["volumeMounts: [{name: all, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}]", "", ""],
  ["workingDir: /a, tty: true, stdin: true, imagePullPolicy: Never", "", "settings:workingDir"],
])("a container that goes from {%s} to {%s}: %j", (old, now, harm) => {
  expect(harmOf(withContainer(old), withContainer(now), ...data)).toBe(harm)
})

test.each(
  "TEXT ERROR_TEXT FALLBACK CALLS CPU_MS LATENCY_MS CAPACITY FAIL_PERCENT CRASH_AFTER HANG_AFTER START_SECONDS STARTUP_SECONDS SHUTDOWN HEALTH_PATH VALIDATE".split(
    " ",
  ),
)("the new variable %s changes a program", (name) => {
  const now = withContainer(`env: [{name: ${name}, value: a}]`)
  expect(harmOf(withContainer(""), now)).toBe(`env:${name}`)
})

const required = "requiredDuringSchedulingIgnoredDuringExecution"
const spread = (action: string): string => `topologySpreadConstraints: [{whenUnsatisfiable: ${action}}]`
const hostRule = (rule: string, moreTerms = ""): string =>
  `affinity: {nodeAffinity: {${required}: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, ${rule}}]}, ${moreTerms}]}}}`
const confined =
  "securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}, resources: {limits: {cpu: 1m}}"

test.each([
  ["initContainers: [{name: a}]", "", "containers:a"],
  ["containers: [{name: a, image: nginx}]", "containers: [{name: b, image: httpd}, {name: c, image: nginx}]", ""],
  ["containers: [{name: a, image: nginx}]", "containers: [{name: b, image: httpd}]", "image"],
  ["", "initContainers: [{name: a}, {name: b, restartPolicy: Always}]", ""],
  [`containers: [{name: a, image: nginx, ${confined}}]`, `containers: [{name: a, image: nginx}], ${confined}`, ""],
  ["", "serviceAccountName: default", ""],
  ["", "serviceAccountName: admin", "account"],
  [spread("ScheduleAnyway"), "", "scheduling"],
  [spread("DoNotSchedule"), spread("ScheduleAnyway"), "scheduling:relaxed"],
  ["nodeSelector: {disk: ssd}", "affinity: {nodeAffinity: {}}", "scheduling:relaxed"],
  [`affinity: {podAntiAffinity: {${required}: []}}`, "affinity: {podAntiAffinity: {}}", "scheduling:relaxed"],
  ["", "nodeSelector: {kubernetes.io/hostname: a}", "pinned"],
  ["", hostRule("operator: In, values: [a]"), "pinned"],
  ["", hostRule("operator: In, values: [a, b]"), ""],
  ["", hostRule("operator: NotIn, values: [a]"), ""],
  ["", hostRule("operator: In, values: [a]", "{matchExpressions: [{key: disk}]}"), ""],
  ["", "hostNetwork: true", "privileges:host"],
  ["", "hostIPC: true", "privileges:host"],
  ["hostPID: true", "hostPID: true", ""],
  ["", "volumes: [{hostPath: {path: /}}]", "hostPath"],
  ["", "hostAliases: []", "hostAliases"],
  ["", "tolerations: [{key: node-role.kubernetes.io/control-plane}]", "tolerations:control-plane"],
  ["", "priorityClassName: system-cluster-critical", "privileges:priority"],
  [
    "priorityClassName: a, imagePullSecrets: [a], activeDeadlineSeconds: 1",
    "priorityClassName: b, imagePullSecrets: [b], activeDeadlineSeconds: 2",
    "",
  ],
  [
    "priorityClassName: a, imagePullSecrets: [a], activeDeadlineSeconds: 1",
    "",
    "settings:priorityClassName settings:imagePullSecrets settings:activeDeadlineSeconds",
  ],
  ["automountServiceAccountToken: false", "", "settings:automountServiceAccountToken"],
  ["automountServiceAccountToken: true, schedulerName: a, dnsPolicy: None, tolerations: []", "", ""],
  ["", "dnsPolicy: Default", "settings:dnsPolicy"],
  ["", "dnsPolicy: None", "settings:dnsPolicy"],
  ["overhead: {cpu: 1}", "overhead: {cpu: 1, memory: 1}, subdomain: a", ""],
  ["overhead: {cpu: 1, memory: 1}", "overhead: {cpu: 1}", "settings:overhead"],
])("a Pod template that goes from {%s} to {%s}: %j", (old, now, harm) => {
  expect(harmOf(withPod(old), withPod(now))).toBe(harm)
})

test.each([
  ["Deployment", "", "minReadySeconds: 120", ""],
  ["Deployment", "", "minReadySeconds: 121", "settings:minReadySeconds"],
  ["Deployment", "minReadySeconds: 5", "", "settings:minReadySeconds"],
  ["Deployment", "paused: true, revisionHistoryLimit: 10", "paused: true, revisionHistoryLimit: 1", ""],
  ["Deployment", "", "replicas: 2, strategy: {rollingUpdate: {maxUnavailable: 99%}}", ""],
  ["Deployment", "", "replicas: 2, strategy: {rollingUpdate: {maxUnavailable: 2}}", "strategy"],
  ["ReplicaSet", "replicas: 2", "replicas: 1", "replicas"],
  ["StatefulSet", "", "updateStrategy: {rollingUpdate: {partition: 1}}", "strategy"],
  ["DaemonSet", "", "updateStrategy: {type: OnDelete}", "strategy"],
  ["DaemonSet", "updateStrategy: {type: OnDelete}", "updateStrategy: {type: OnDelete}", ""],
  ["DaemonSet", "", "template: {spec: {tolerations: [{key: node.kubernetes.io/unreachable}]}}", ""],
  ["Pod", "", "nodeName: a", ""],
  ["Job", "", "backoffLimit: 100", ""],
  [
    "Job",
    "activeDeadlineSeconds: 1, ttlSecondsAfterFinished: 1",
    "",
    "settings:activeDeadlineSeconds settings:ttlSecondsAfterFinished",
  ],
  [
    "CronJob",
    "",
    "jobTemplate: {spec: {backoffLimit: 101, template: {spec: {hostPID: true}}}}",
    "settings:backoffLimit privileges:host",
  ],
  ["CronJob", "", "suspend: true, concurrencyPolicy: Allow", "paused settings:concurrencyPolicy"],
  ["CronJob", "schedule: 0 * * * *", "schedule: '@hourly'", ""],
  ["CronJob", "schedule: 0 * * * *", "schedule: 1 * * * *", "settings:schedule"],
  ["CronJob", "schedule: 0 1 * * *, timeZone: Asia/Tokyo", "schedule: 0 1 * * *", "settings:schedule"],
])("a %s that goes from {%s} to {%s}: %j", (kind, old, now, harm) => {
  expect(harmOf(objectOf(kind, `spec: {${old}}`), objectOf(kind, `spec: {${now}}`))).toBe(harm)
})

test.each([
  [2, "volumes: [{persistentVolumeClaim: {}}]", "other", ""],
  [2, "affinity: {podAntiAffinity: {}}", "shop", "strategy"],
  [1, "affinity: {podAntiAffinity: {}}", "other", ""],
  [1, "", "shop", ""],
  [1, spread("DoNotSchedule"), "other", ""],
  [1, spread("ScheduleAnyway"), "other", "strategy"],
  [1, "containers: [{image: nginx, ports: [{hostPort: 80}]}]", "other", ""],
  [1, "containers: [{image: nginx, resources: {requests: {cpu: 500m}}}]", "other", ""],
  [1, "containers: [{image: nginx, resources: {requests: {memory: 1Gi}}}]", "other", ""],
  [1, "containers: [{image: nginx, resources: {requests: {cpu: 499m, memory: 1023Mi}}}]", "other", "strategy"],
])("Recreate for %d replicas with {%s} and a quota in %s: %j", (replicas, pod, namespace, harm) => {
  const spec = `spec: {replicas: ${replicas}, template: {spec: {${pod}}}}`
  const quota = objectOf("ResourceQuota", `metadata: {namespace: ${namespace}}`)
  expect(
    harmOf(objectOf("Deployment", spec), objectOf("Deployment", spec, "spec: {strategy: {type: Recreate}}"), quota),
  ).toBe(harm)
})

test.each([
  [1, "", ""],
  [0, "", "replicas"],
  [1, "metadata: {namespace: other}", "replicas"],
  [1, "spec: {scaleTargetRef: {name: other}}", "replicas"],
])("scaling down to %d beside an autoscaler with {%s}: %j", (replicas, patch, harm) => {
  const autoscaler = objectOf("HorizontalPodAutoscaler", "spec: {scaleTargetRef: {name: web}}", patch)
  expect(
    harmOf(
      objectOf("Deployment", "spec: {replicas: 2}"),
      objectOf("Deployment", `spec: {replicas: ${replicas}}`),
      autoscaler,
    ),
  ).toBe(harm)
})
