import { expect, test } from "vitest"
import { Laptop } from "../../../dev/testing/laptop.ts"

const laptop = new Laptop()
laptop.exec("kubectl create deployment web --image=nginx:1.27; kubectl create cm a; kubectl create cm b", 10)

/** The expected output is that of the real kubectl 1.36. */
test.each<readonly [call: string, said: string]>([
  [
    "create cm c --dry-run -o name",
    "W0101 <clock>    1204 helpers.go:719] --dry-run is deprecated and can be replaced with --dry-run=client.\nconfigmap/c\n[0]",
  ],
  [
    "create cm c --dry-run=true",
    "W0101 <clock>    1204 helpers.go:733] --dry-run=true is deprecated (boolean value) and can be replaced with --dry-run=client.\nconfigmap/c created (dry run)\n[0]",
  ],
  ["get deploy.apps web -o name", "deployment.apps/web\n[0]"],
  ["get deploy.v1.apps/web -o name", "deployment.apps/web\n[0]"],
  ["get cm.v1. a -o name", "configmap/a\n[0]"],
  ["get cm.v1 a", 'error: the server doesn\'t have a resource type "cm"\n[1]'],
  ["get cm a nosuch -w", 'Error from server (NotFound): configmaps "nosuch" not found\n[1]'],
  [
    "get cm a b -w -o name",
    "configmap/a\nconfigmap/b\nerror: you may only watch a single resource or type of resource at a time\n[1]",
  ],
  ["scale deploy -l x=y --replicas=1", "error: no objects passed to scale\n[1]"],
  ["rollout restart deploy -l x=y", "No resources found in default namespace.\n[0]"],
  ["rollout status deploy -l x=y", "No resources found in default namespace.\n[0]"],
  ["rollout undo cm/a", 'error: no rollbacker has been implemented for "ConfigMap"\n[1]'],
  ["rollout history cm/a", 'error: no history viewer has been implemented for "ConfigMap"\n[1]'],
  ["rollout history deploy/web -o jsonpath={.kind}", "ReplicaSet[0]"],
  ["rollout history deploy/web --revision=7 -o name", "error: unable to find the specified revision\n[1]"],
  [
    "edit cm/a -o wide",
    'error: unable to match a printer suitable for the output format "wide", allowed formats are: json,kyaml,yaml\n[1]',
  ],
  [
    "delete cm --all --field-selector metadata.name=x",
    "error: setting 'all' parameter but found a non empty selector. \n[1]",
  ],
  ["apply -f nosuch -f missing", 'the path "nosuch" does not exist\nthe path "missing" does not exist\n[1]'],
  ["create role r --verb=get --resource=nosuch", 'the server doesn\'t have a resource type "nosuch"\n[1]'],
  [
    "create secret tls t --cert=nosuch --key=b",
    "error: Cannot read file nosuch, open nosuch: no such file or directory\n[1]",
  ],
  [
    `patch deploy web -p '{"spec":{"replicas":"x"}}'`,
    'The request is invalid: patch: Invalid value: "map[spec:map[replicas:x]]": unrecognized type: int32\n[1]',
  ],
  [
    `patch deploy web -p '{"spec":{"template":"x"}}'`,
    'The request is invalid: patch: Invalid value: "map[spec:map[template:x]]": cannot restore struct from: string\n[1]',
  ],
  [
    `patch deploy web -p '{"metadata":{"labels":{"a":5}}}'`,
    'The request is invalid: patch: Invalid value: "map[metadata:map[labels:map[a:5]]]": cannot convert int64 to string\n[1]',
  ],
  [
    `patch deploy web -p '{"spec":{"template":{"spec":{"containers":{"a":1}}}}}'`,
    'The request is invalid: patch: Invalid value: "map[spec:map[template:map[spec:map[containers:map[a:1]]]]]": cannot restore slice from map\n[1]',
  ],
  ["taint node node-1 a=b:NoSchedule --dry-run=client", "node/node-1 tainted\n[0]"],
  [
    "attach deploy/web -c nosuch",
    "error: cannot attach to the container: container nosuch is not valid for pod web-<hash> out of: nginx\n[1]",
  ],
])("kubectl %s", (call, output) =>
  expect(
    laptop
      .exec(`kubectl ${call}`, 2)
      .replace(/\d\d:\d\d:\d\d\.\d{6}/, "<clock>")
      .replace(/web-\w+-\w+/, "web-<hash>"),
  ).toBe(output),
)

/**
 * These outputs are not taken from the real kubectl. They check that a feature either works or fails with an error,
 * instead of being silently ignored.
 */
test.each<readonly [call: string, said: string]>([
  ["create clusterrole x --verb=get --resource=pods", "clusterrole.rbac.authorization.k8s.io/x created\n[0]"],
  ["apply -k . -f a.yaml", "error: only one of -f or -k can be specified\n[1]"],
  ["get pods --warnings-as-errors", "error: the flag --warnings-as-errors is not simulated\n[1]"],
])("kubectl %s", (call, output) => expect(laptop.exec(`kubectl ${call}`, 2)).toBe(output))
