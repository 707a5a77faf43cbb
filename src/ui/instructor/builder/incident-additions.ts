// The edits that give a scenario the parts of an incident, with values from its cluster so that they work as they are.
import type { JsonObject } from "../../../core/base/json.ts"
import { nameOf, text } from "../../../core/base/json-path.ts"
import type { OptionalAddonName } from "../../../core/base/addons.ts"
import type { Files } from "../../../teaching/lessons/contract.ts"
import { manifestOf, objectsIn, type Inventory } from "./inventory.ts"
import { appended, itemsOf, listOf, namesOf, objectOf, uniqueName } from "./spec.ts"
import type { Edit } from "./yaml-edit.ts"

function withAddon(spec: JsonObject, name: OptionalAddonName): readonly Edit[] {
  const listed = listOf(objectOf(spec["cluster"])["addons"])
  return [...listed, ...listOf(spec["addons"])].includes(name)
    ? []
    : [
        [
          ["cluster", "addons"],
          [...listed, name],
        ],
      ]
}

export const alertKinds = {
  errors: {
    name: "RequestsFailing",
    expr: 'sum(rate(user_requests_total{code!~"[23].."}[1m])) / sum(rate(user_requests_total[1m])) > 0.05',
    summary: "{{ $value | humanizePercentage }} of requests fail.",
  },
  latency: {
    name: "RequestsSlow",
    expr: "histogram_quantile(0.95, sum by (le) (rate(user_request_duration_seconds_bucket[1m]))) > 0.5",
    summary: "One request in 20 takes more than {{ $value | humanizeDuration }}.",
  },
  replicas: {
    name: "ReplicasMissing",
    expr: "max by (deployment) (kube_deployment_spec_replicas - kube_deployment_status_replicas_available) > 0",
    summary: "{{ $labels.deployment }} lacks {{ $value }} of its replicas.",
  },
} as const

export type AlertKind = keyof typeof alertKinds

/** Prometheus has the metrics only of users who come from outside the cluster. */
export const canAddAlert = (kind: AlertKind, spec: JsonObject): boolean =>
  kind === "replicas" ||
  itemsOf(spec, "traffic").some(({ to, from }) => from === "outside" || /^(ingress|gateway)\//.test(text(to)))

export const whenFiring = (alert: string): string => `firing('${alert}')`

/** The first alert also opens the scenario, after a past. */
export function alertAddition(kind: AlertKind, spec: JsonObject): readonly Edit[] {
  const taken = namesOf(itemsOf(spec, "alerts")).map((name) => name.replace("_", "-"))
  const name = uniqueName(alertKinds[kind].name, taken).replace("-", "_")
  const opening: readonly Edit[] = [
    [["past"], spec["past"] ?? "1m"],
    [["openWhen"], spec["openWhen"] ?? whenFiring(name)],
  ]
  return [
    appended(spec, "alerts", { ...alertKinds[kind], name, for: "30s" }),
    ...withAddon(spec, "monitoring"),
    ...(taken.length === 0 ? opening : []),
  ]
}

/** Renames an alert, or removes it if there is no new name. `openWhen` follows. */
export function alertRenaming(spec: JsonObject, index: number, name: string | undefined): readonly Edit[] {
  const condition = whenFiring(namesOf(itemsOf(spec, "alerts"))[index] ?? "")
  const steps = itemsOf(spec, "timeline").flatMap((step, i): readonly Edit[] =>
    name !== undefined && step["when"] === condition ? [[["timeline", i, "when"], whenFiring(name)]] : [],
  )
  const own: Edit = name === undefined ? [["alerts", index], undefined] : [["alerts", index, "name"], name]
  return spec["openWhen"] === condition ? [own, [["openWhen"], name && whenFiring(name)], ...steps] : [own, ...steps]
}

export const repositoriesOf = (spec: JsonObject): readonly JsonObject[] =>
  itemsOf(objectOf(spec["cluster"]), "repositories")

const repositoryName = "app"

export const applicationManifest = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: ${repositoryName}, namespace: argocd}
spec:
  project: default
  source:
    repoURL: https://git.example.com/${repositoryName}.git
    path: .
    directory: {recurse: true}
  destination:
    server: https://kubernetes.default.svc
    namespace: default
  syncPolicy:
    automated: {prune: true}
`

/** Moves the manifests into a repository. `applicationFile` holds `applicationManifest`, and takes their place. */
export function repositoryAddition(spec: JsonObject, files: Files, applicationFile: string): readonly Edit[] {
  const manifests = listOf(spec["manifests"]).map((entry) => manifestOf(entry, files))
  const contents = Object.fromEntries(manifests.map((manifest) => [manifest.name, manifest.text]))
  return [
    ...withAddon(spec, "argocd"),
    [["cluster", "repositories"], [{ name: repositoryName, clone: true, files: contents }]],
    [["manifests"], [applicationFile]],
  ]
}

/** The fault GitPush, ready for its author to type the new image. Undefined without a repository that names one. */
export function imageCommit(spec: JsonObject, { workloads: [workload] }: Inventory): JsonObject | undefined {
  const [{ name = "", files } = {}] = repositoriesOf(spec)
  const image = workload?.containers[0]?.image
  const [file] = Object.entries(objectOf(files)).find(([, contents]) => image && text(contents).includes(image)) ?? []
  if (!workload || !image || !file) return undefined
  return {
    kind: "GitPush",
    with: { repository: name, message: `Update ${workload.name}`, file, find: image, replacement: image },
  }
}

/** The goal that users are served by what Git declares. Undefined without an Application or users. */
export function fixInGit(spec: JsonObject, files: Files): JsonObject | undefined {
  const objects = listOf(spec["manifests"]).flatMap((entry) => objectsIn(manifestOf(entry, files).text))
  const application = objects.find(({ kind }) => kind === "Application")
  const [flow] = namesOf(itemsOf(spec, "traffic"))
  if (!application || flow === undefined) return undefined
  return {
    name: uniqueName("fixed-in-git", namesOf(itemsOf(spec, "goals"))),
    title: "The fix is in Git",
    stage: "Fix",
    within: "15m",
    stable: "30s",
    let: { status: `get('Application', '${nameOf(application)}', 'argocd').status` },
    expect: `status.sync.status == 'Synced' && status.health.status == 'Healthy' && traffic('${flow}', duration('15s')).success >= 0.99`,
    unless: [
      {
        when: "status.sync.status != 'Synced'",
        say: "The cluster differs from Git, so the next sync would undo your change.",
      },
      {
        when: "status.health.status != 'Healthy'",
        say: "The cluster matches Git, but Argo CD does not report the Application as Healthy.",
      },
      { when: "true", say: "What Git declares does not yet serve 99% of the requests." },
    ],
  }
}
