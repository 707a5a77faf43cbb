// Picks the root causes out of a tree of reasons, and says in plain words what a component's error means.
import { listAt, textAt } from "../../core/base/json-path.ts"
import type { Reason } from "../why/contract.ts"
import { reason } from "./rule.ts"
import type { ClusterSnapshot } from "./facts/snapshot.ts"

/** A reason's key, a pattern for its text, and the cause that it means. Named groups become values of the message. */
type Translation = readonly [say: string, pattern: RegExp, cause: string]

const missingSource = /(?<kind>configmap|secret) "(?<source>[^"]+)" not found/

/** The first match applies. */
const translations: readonly Translation[] = [
  // The message repeats the image's name, so each of these has a space, which a name cannot have.
  ["not/image", /access denied|is denied|authentication required|auth credentials|401 Unauthorized/, "pull-denied"],
  ["not/image", /no match for platform|no matching manifest|no image found in image index/, "no-platform"],
  ["not/image", /registry\.internal\/.*(not found|manifest unknown)/, "not-pushed"],
  ["not/image", /not found|manifest unknown/, "no-such-image"],
  ["not/image", /dial tcp| timeout|deadline exceeded|connection refused|no such host|= Unavailable/i, "registry-down"],
  ["not/container", missingSource, "missing-source"],
  ["not/start-fails", missingSource, "missing-source"],
  ["not/container", /couldn't find key (?<entry>\S+) in (?<kind>\w+) (?<source>\S+)/, "missing-key"],
  ["not/container", /runAsNonRoot/, "root-image"],
  ["not/container", /seccomp profile (failed )?"(?<file>[^"]+)"/, "seccomp-profile"],
  ...["not/container", "not/ended"].flatMap((say): Translation[] => [
    [say, /exec: "[^"]+": operation not permitted/, "seccomp-denies"],
    [say, /exec: "(?<file>[^"]+)".*permission denied/, "not-executable"],
    [say, /exec: "(?<file>[^" ]+ .+?)": .*(not found|no such file)/, "unsplit-command"],
    [say, /exec: "(?<file>[^"]+)".*(not found|no such file)/, "no-command"],
  ]),
  ["not/ended", /OOMKilled/, "out-of-memory"],
  ...["not/probe", "not/killed"].map((say): Translation => [
    say,
    /exec: "(?<file>[^"]+)".*(not found|no such file)/,
    "probe-command",
  ]),
  ["not/killed", /:(?<port>\d+): connect: connection refused/, "killed-not-listening"],
  ["not/killed", /refused/, "killed-not-listening"],
  ["not/probe", /:(?<port>\d+): connect: connection refused/, "probe-port"],
  ["not/probe", /statuscode: (?<status>40[34])/, "probe-path"],
  ["not/probe", /statuscode: (?<status>5\d\d)/, "probe-unhealthy"],
  ["not/failed", /EmptyDir volume "(?<volume>[^"]+)" exceeds/i, "empty-dir-full"],
  ["not/failed", /low on resource: (?<resource>[\w-]+)/, "evicted"],
  ["not/node-refuses", /Insufficient (?<resource>[\w./-]+)/, "no-room"],
  ["not/node-refuses", /Too many pods/, "too-many-pods"],
  ["not/node-refuses", /unschedulable/, "cordoned"],
  ["not/node-refuses", /taint/, "taint"],
  ["not/node-refuses", /volume node affinity|PersistentVolume's node affinity|volume zone/, "volume-zone"],
  ["not/node-refuses", /node affinity\/selector/, "node-selector"],
  ["not/node-refuses", /anti-affinity/, "anti-affinity"],
  ["not/node-refuses", /pod affinity/, "pod-affinity"],
  ["not/node-refuses", /topology spread/, "spread"],
  ["not/node-refuses", /free ports/, "host-port"],
  ["not/fits-nowhere", /persistentvolumeclaim "(?<claim>[^"]+)" not found/, "no-claim"],
  ["not/create-refused", /(exceeded|failed) quota: (?<quota>[\w.-]+)/, "quota"],
  ["not/create-refused", /(maximum|minimum) \S+ usage per|limit to request ratio/, "limit-range"],
  ["not/create-refused", /violates PodSecurity "(?<level>\w+)/, "pod-security"],
  ["not/create-refused", /failed calling webhook "(?<webhook>[^"]+)"/, "webhook-down"],
  ["not/create-refused", /admission webhook "(?<webhook>[^"]+)" denied/, "webhook-denies"],
  ["not/create-refused", /ValidatingAdmissionPolicy '(?<policy>[^']+)'/, "admission-policy"],
  ["not/create-refused", /serviceaccount "(?<account>[^"]+)" not found/, "no-account"],
  ["not/autoscaler-stuck", /missing request for (?<resource>\w+)/, "no-requests"],
  ["not/part", /certificate has expired/, "certificate-expired"],
  ["not/part", /database space exceeded/, "etcd-full"],
  ["not/part", /invalid CIDR address:\s*$/, "no-cidr"],
  ["not/part", /unknown flag: (?<flag>\S+)/, "bad-flag"],
  ["not/machine", /certificate has expired/, "kubelet-certificate"],
  ["not/machine", /unknown service runtime\.v1\.RuntimeService/, "cri-disabled"],
  ["note/log", /(address|port \d+ is) (already )?in use/i, "port-taken"],
  ["note/log", /Corefile:\d+/, "bad-corefile"],
  ["note/log", /read-only file system/i, "read-only"],
  ["note/log", /no space left/i, "disk-full"],
  ["note/log", /password authentication failed|WRONGPASS|NOAUTH|Access denied for user/, "password"],
  ["note/log", /permission denied|operation not permitted/i, "file-permission"],
]

/** Reasons that only follow from another one in the same tree. */
const consequences: ReadonlySet<string> = new Set([
  "not/bounds",
  "not/deadline",
  "not/in-order",
  "not/more",
  "not/recreate",
  "not/refused-by",
  "not/shutdown-taint",
])

/** Reasons that are causes themselves, although they have details below them. */
const finalCauses: ReadonlySet<string> = new Set([
  "not/selects-too-much",
  "not/dns-down",
  "not/multi-attach",
  "not/claim-no-class",
  "not/claim-classless",
  "not/claim-named",
  "not/claim-static",
  "not/init",
])

/** Reasons that say little, and are a cause only if nothing else is. */
const lastResorts: ReadonlySet<string> = new Set([
  "not/ended",
  "not/fits-nowhere",
  "not/probe-due",
  "not/rollout",
  "not/starting",
])

/** Reasons that are a program's own behaviour. A log explains nothing else, such as a Pod that cannot be scheduled. */
const programFailures: ReadonlySet<string> = new Set(["not/ended", "not/init", "not/port-closed", "not/probe"])

const hasProgramFailure = (reasons: readonly Reason[]): boolean =>
  reasons.some((each) => programFailures.has(each.say) || hasProgramFailure(each.reasons))

const refusedProbes: ReadonlySet<string> = new Set(["cause/probe-port", "cause/killed-not-listening"])

/** The note that the port of a refused probe is open on the loopback address. The port itself is then right. */
function loopbackBehind({ say, about }: Reason, notes: readonly Reason[]): Reason | undefined {
  if (!refusedProbes.has(say)) return undefined
  return notes.find((note) => note.say === "note/loopback" && String(note.about["port"]) === about["port"])
}

const causesMax = 4

/**
 * One plain sentence for each distinct root cause. Notes count only as the explanation of something that is blocked.
 * Empty if the blockers are already just that.
 */
export function causesOf(
  blockers: readonly Reason[],
  notes: readonly Reason[],
  ctx: ClusterSnapshot,
): readonly Reason[] {
  const causes = rootCauses(blockers, notes, ctx)
  const isRepetition =
    blockers.every(({ reasons }) => reasons.length === 0) && causes.every(({ say }) => !say.startsWith("cause/"))
  return isRepetition ? [] : causes.slice(0, causesMax)
}

/** One of each kind. There is at least one if anything is blocked. */
export function rootCauses(
  blockers: readonly Reason[],
  notes: readonly Reason[],
  ctx: ClusterSnapshot,
): readonly Reason[] {
  const fromLogs = hasProgramFailure(blockers) ? notes.flatMap((note) => translate(note) ?? []) : []
  const refine = (root: Reason): Reason => loopbackBehind(root, notes) ?? root
  const roots = [...fromLogs, ...blockers.flatMap((each) => rootsOf(each, ctx)).map(refine)]
  const specific = roots.filter(({ say }) => !lastResorts.has(say))
  const causes = specific.length > 0 ? specific : roots
  const kinds = new Map<string, Reason>()
  for (const cause of causes) {
    const kind = `${cause.say} ${cause.about["context"] ?? ""}`
    if (!kinds.has(kind)) kinds.set(kind, cause)
  }
  return [...kinds.values()]
}

function rootsOf(each: Reason, ctx: ClusterSnapshot): readonly Reason[] {
  if (consequences.has(each.say) || isControlPlaneTaint(each, ctx)) return []
  const plain = translate(each)
  if (plain?.say === "cause/taint")
    return [{ ...plain, about: { ...plain.about, taints: taintsOf(each.subject, ctx) } }]
  if (plain) return [plain]
  const below = each.reasons.flatMap((child) => rootsOf(child, ctx))
  return below.length > 0 && !finalCauses.has(each.say) ? below : [{ ...each, reasons: [] }, ...below]
}

const taintsOf = (node: string, ctx: ClusterSnapshot): string =>
  listAt(ctx.object(node), "spec", "taints")
    .map((taint) => `${textAt(taint, "key")}:${textAt(taint, "effect")}`)
    .join(", ")

/** That a control plane node refuses ordinary Pods is normal, unless the Pod asks for that node. */
function isControlPlaneTaint({ say, subject, about }: Reason, ctx: ClusterSnapshot): boolean {
  const labels = (ctx.object(subject)?.["metadata"] as { readonly labels?: object } | undefined)?.labels ?? {}
  return (
    say === "not/node-refuses" &&
    !about["isAskedFor"] &&
    "node-role.kubernetes.io/control-plane" in labels &&
    textAt(about, "reason").includes("taint")
  )
}

function translate({ say, about, subject, since }: Reason): Reason | undefined {
  const text = ["reason", "message", "probe", "error"].map((field) => textAt(about, field)).join(" ")
  for (const [from, pattern, cause] of translations) {
    const match = from === say ? pattern.exec(text) : null
    if (!match) continue
    const { context: _context, count: _count, ...values } = about
    return reason(`cause/${cause}`, { ...values, ...match.groups }, subject, { since })
  }
  return undefined
}
