import { describe, expect, test } from "vitest"
import { runCase } from "../../../dev/testing/case-runner.ts"
import { sharedFolder } from "../../../dev/testing/tables.ts"
import {
  isInstalled,
  readTree,
  runInstalled,
  runOffline,
  type Files,
  type ToolResult,
} from "../../../dev/testing/tools.ts"
import { directoryName } from "../../../machine/command-kit/paths.ts"
import { kustomize } from "./tool.ts"

const base: Files = {
  "base/kustomization.yaml":
    "resources: [app.yaml]\nconfigMapGenerator: [{name: settings, literals: [A=1, 'B=\"x y\"']}]",
  "base/app.yaml": `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      serviceAccountName: web
      containers:
      - {name: web, image: "nginx:1.27", ports: [{containerPort: 80}], envFrom: [{configMapRef: {name: settings}}]}
      - {name: log, image: busybox, args: [a, b]}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: web}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: web}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: web}, {kind: ServiceAccount, name: default}]
---
{apiVersion: example.com/v1, kind: Widget, metadata: {name: web}, spec: {parts: [{name: a}]}}
`,
  "one/kustomization.yaml": "resources: [../base]\nnamePrefix: one-",
  "two/kustomization.yaml": "resources: [../base]\nnamePrefix: two-",
  "large/kustomization.yaml": "kind: Component\nreplicas: [{name: web, count: 9}]",
  "overlay/app.env": "# A comment\nC=3\nD=a=b\n",
  "overlay/long.txt": "0123456789".repeat(9),
  "overlay/schema.json": JSON.stringify({
    definitions: {
      Widget: {
        "x-kubernetes-group-version-kind": [{ group: "example.com", version: "v1", kind: "Widget" }],
        properties: { spec: { $ref: "#/definitions/Spec" } },
      },
      Spec: {
        properties: {
          parts: {
            type: "array",
            items: { type: "object" },
            "x-kubernetes-patch-strategy": "merge",
            "x-kubernetes-patch-merge-key": "name",
          },
        },
      },
    },
  }),
  "overlay/twice.yaml": "kind: A\nmetadata: {name: a}\nspec: {b: 1, b: 2}",
  "overlay/move.yaml": "- {op: replace, path: /spec/ports/0/port, value: 8080}",
}

const overlay = (text: string): Files => ({
  ...base,
  "overlay/kustomization.yaml": text.includes("resources:") ? text : `resources: [../base]\n${text}`,
})
const run = (files: Files, ...argv: string[]): ToolResult => runOffline(kustomize({ argv }), files)
const podPatch = (spec: string): string =>
  `patches: [{patch: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: ${spec}}}}"}]`

const builds: readonly (readonly [title: string, kustomization: string, expected: RegExp])[] = [
  [
    "references follow a new name",
    "namePrefix: a-\nnameSuffix: -z",
    /name: (a-settings-z-\w{10})\n[^]*name: \1\n[^]*serviceAccountName: a-web-z/,
  ],
  ["subjects follow a namespace", "namespace: shop", /kind: ServiceAccount\n {2}name: web\n {2}namespace: shop/],
  ["a base is used twice", "resources: [../one, ../two]", /name: two-web\n[^]*configMapRef:\n +name: two-settings/],
  [
    "labels leave selectors alone",
    "labels: [{pairs: {env: dev}, includeTemplates: true}]",
    /matchLabels:\n +app: web\n {2}template:\n.*\n.*\n.*\n +env: dev/,
  ],
  [
    "commonLabels change selectors",
    "commonLabels: {env: dev}\ncommonAnnotations: {a: b}",
    /matchLabels:\n +app: web\n +env: dev/,
  ],
  [
    "images",
    "images: [{name: nginx, newTag: '1.28'}, {name: busybox, newName: alpine, digest: 'sha256:abc'}]",
    /nginx:1.28[^]*alpine@sha256:abc/,
  ],
  ["a component", "components: [../large]", /replicas: 9/],
  [
    "a generator merges",
    "configMapGenerator: [{name: settings, behavior: merge, literals: [A=2], envs: [app.env]}]",
    /A: "2"\n {2}B: x y\n {2}C: "3"\n {2}D: a=b/,
  ],
  [
    "a generator replaces",
    "configMapGenerator: [{name: settings, behavior: replace, literals: [Z=1], options: {disableNameSuffixHash: true}}]",
    /data:\n {2}Z: "1"\n[^]*name: settings\n/,
  ],
  [
    "a Secret from a file",
    "secretGenerator: [{name: key, files: [k=long.txt]}]\ngeneratorOptions: {labels: {a: b}, immutable: true}",
    /k: \|\n {4}MDEy/,
  ],
  [
    "lists merge by key",
    podPatch("{containers: [{name: new, image: x}, {name: log, args: [c]}]}"),
    /name: new\n +- args:\n +- c\n +image: busybox[^]*nginx/,
  ],
  [
    "ports merge",
    podPatch("{containers: [{name: web, ports: [{containerPort: 80, name: http}, {containerPort: 81}]}]}"),
    /containerPort: 80\n +name: http/,
  ],
  [
    "an item and a field are deleted",
    podPatch("{serviceAccountName: null, containers: [{name: log, $patch: delete}]}"),
    /^(?![^]*(busybox|serviceAccountName))/,
  ],
  [
    "lists of unknown kinds are replaced",
    'patches: [{patch: "{apiVersion: example.com/v1, kind: Widget, metadata: {name: web}, spec: {parts: [{name: b}]}}"}]',
    /parts:\n {2}- name: b\n(?! )/,
  ],
  [
    "a patch with a target",
    'patches: [{target: {kind: "Service.*"}, patch: "{kind: Any, metadata: {name: any, labels: {x: z}}}"}]',
    /x: z[^]*x: z/,
  ],
  ["a JSON patch", "patches: [{path: move.yaml, target: {kind: Service, name: web}}]", /port: 8080/],
  [
    "replacements",
    `replacements:
- source: {kind: ConfigMap, fieldPath: metadata.name}
  targets:
  - {select: {kind: Deployment}, fieldPaths: ["spec.template.spec.containers.[name=web].image"], options: {delimiter: ":", index: 1}}
  - {select: {name: web}, reject: [{kind: Widget}], fieldPaths: ["metadata.labels.[example.com/a]"], options: {create: true}}`,
    /example.com\/a: settings[^]*image: nginx:settings/,
  ],
  [
    "a replacement inside embedded JSON and YAML",
    `configMapGenerator: [{name: files, literals: ['json={"b": 1, "a": {"host": "x"}}', "yaml=# Note\\nhosts:\\n- name: x"]}]
replacements:
- source: {kind: Service}
  targets: [{select: {name: files}, fieldPaths: [data.json.a.host, data.yaml.hosts.0.name]}]`,
    /"host":"web"[^]*# Note\n +hosts:\n +- name: web/,
  ],
  [
    "a replacement that creates a field types its value as YAML does",
    `commonAnnotations: {count: "3"}
replacements:
- source: {kind: Service, fieldPath: metadata.annotations.count}
  targets: [{select: {kind: Deployment}, fieldPaths: [spec.replicas, "spec.template.spec.containers.[name=o].port"], options: {create: true}}]`,
    /replicas: 3\n[^]*name: log\n +port: 3/,
  ],
  ["origins", "buildMetadata: [originAnnotations]", /path: ..\/base\/app.yaml[^]*kind: ConfigMapGenerator/],
  [
    "long lines are folded",
    `commonAnnotations: {a: "${"word ".repeat(20)}end", b: "#${" word".repeat(20)}", c: "\\t${"word  ".repeat(20)}"}`,
    /word\n {6}word[^]*word\n {6}\\ word/,
  ],
  [
    "labels go to further fields",
    "labels: [{pairs: {a: b}, fields: [{kind: Widget, path: spec/tags, create: true}]}]",
    /tags:\n {4}a: b/,
  ],
  [
    "an inline transformer",
    `transformers: ["{apiVersion: builtin, kind: PrefixTransformer, metadata: {name: p}, prefix: x-, fieldSpecs: [{path: spec/parts/name}]}"]`,
    /- name: x-a/,
  ],
  [
    "a custom schema merges the lists of a custom kind",
    'openapi: {path: schema.json}\npatches: [{patch: "{apiVersion: example.com/v1, kind: Widget, metadata: {name: web}, spec: {parts: [{name: b}]}}"}]',
    /- name: b\n {2}- name: a/,
  ],
  [
    "a custom order",
    "sortOptions: {order: legacy, legacySortOptions: {orderFirst: [Widget], orderLast: []}}",
    /^apiVersion: example.com/,
  ],
]

const failures: readonly (readonly [kustomization: string, message: string])[] = [
  ["namespaces: a", 'invalid Kustomization: json: unknown field "namespaces"'],
  [
    "images: [{name: nginx, newTag: 1.28}]",
    "cannot unmarshal number into Go struct field Image.images.newTag of type string",
  ],
  ["resources: [absent.yaml]", "lstat /work/overlay/absent.yaml: no such file or directory"],
  ["resources: [../base/app.yaml]", "security; file '/work/base/app.yaml' is not in or below '/work/overlay'"],
  ["resources: [twice.yaml]", "already defined"],
  ["resources: [.]", "cycle detected"],
  ["resources: [../base, ../base]", "may not add resource with an already registered id"],
  ["resources: [../large]", "expected kind != 'Component' for path '/work/large'"],
  ["configMapGenerator: [{name: settings}]", "behavior must be merge or replace"],
  ["replicas: [{name: api, count: 1}]", "resource with name api does not match a config"],
  ["patches: [{path: move.yaml}]", "must specify a target for JSON patch"],
  [podPatch("{}").replace("web", "api"), 'no resource matches strategic merge patch "Deployment.v1.apps/api.[noNs]"'],
]

test.each(builds)("%s", (_, text, expected) => {
  const { stdout, exit } = run(overlay(text), "build", "overlay")
  expect(exit).toBe(0)
  expect(stdout).toMatch(expected)
})

test.each<readonly [string, string]>([
  ...failures,
  ["helmCharts: [{name: a}]", "must specify --enable-helm"],
  ["validators: []", 'the kustomization field "validators" is not simulated'],
  ["resources: ['https://example.com/a/b?ref=v1']", "resources in Git repositories are not simulated"],
])("%s is refused", (text, message) => {
  expect(run(overlay(text), "build", "overlay")).toEqual({
    stdout: "",
    stderr: expect.stringContaining(message),
    exit: 1,
  })
})

test("create and edit write the kustomization and keep its comments", () => {
  const files: Files = { "app.yaml": base["base/app.yaml"] ?? "", "notes.txt": "hello" }
  run(files, "create", "--autodetect")
  files["kustomization.yaml"] += "# Pinned\n"
  for (const line of ["set image nginx:1.26", "set replicas web=2", "set image nginx=httpd:2.4"])
    expect(run(files, "edit", ...line.split(" ")).exit).toBe(0)
  expect(files["kustomization.yaml"]).toContain(
    'resources:\n- app.yaml\n# Pinned\nimages:\n- name: nginx\n  newName: httpd\n  newTag: "2.4"\nreplicas:\n',
  )
  expect(run(files, "build").stdout).toMatch(/replicas: 2[^]*httpd:2.4/)
})

test("kubectl's commands take -k @medium", () => {
  const session = `
$ mkdir app; cd app; kubectl create deployment web --image=nginx --dry-run=client -o yaml > web.yaml
$ kustomize create --resources web.yaml --nameprefix dev-; kubectl kustomize
expect name: dev-web
$ cd ..; kubectl apply -k app/; kubectl get -k app
expect dev-web created[^]*^dev-web +0/1
$ echo 'replicas: [{name: web, count: 2}]' >> app/kustomization.yaml; kubectl diff -k app
expect ^\\+  replicas: 2
$ kubectl delete -k app
expect "dev-web" deleted
$ kubectl apply -k .
expect ^error: unable to find one of 'kustomization.yaml'.* in directory '/home/learner'`
  expect(runCase(session)).toEqual([])
})

describe.skipIf(!isInstalled("kustomize", /\bv?5\.\d/))(
  "compared with the real kustomize (needs kustomize 5 on PATH)",
  () => {
    test.each(builds)("%s", (_, text) => {
      const files = overlay(text)
      expect(run(files, "build", "overlay")).toEqual(runInstalled("kustomize", ["build", "overlay"], files))
    })

    test.each(failures)("%s is refused", (text, message) => {
      expect(runInstalled("kustomize", ["build", "overlay"], overlay(text)).stderr).toContain(message)
    })

    for (const project of ["metrics-server", "online-boutique", "podinfo"]) {
      const folder = sharedFolder(`manifests/apps/${project}`)
      const title = `the kustomizations of ${project}${folder ? "" : " (needs manifests/)"}`
      test.skipIf(!folder)(title, { timeout: 120_000 }, () => {
        const files = readTree(folder ?? "")
        const outcome = ({ stdout, exit }: ToolResult): unknown => [exit, stdout]
        const directories = Object.keys(files)
          .filter((path) => path.endsWith("kustomization.yaml"))
          .map(directoryName)
        expect(directories).not.toEqual([])
        for (const directory of directories) {
          const real = runInstalled("kustomize", ["build", directory], files)
          expect.soft(outcome(run(files, "build", directory)), directory).toEqual(outcome(real))
        }
      })
    }
  },
)
