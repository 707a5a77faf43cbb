import { conditionOf, listAt, nameOf, numberAt, textAt, textsAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { alone, cardOf, describe, fact, fieldOf, type Evidence } from "../../evidence.ts"
import { specField, topOwnerOf } from "../../facts/pod-case.ts"
import { words } from "../../phrases.ts"
import { clockOf, controlledBy, isDeleting, keyOf, type DiagnosisContext, type Rule, type Subject } from "../../rule.ts"
import { specEvidence, unready, whyNotCreated } from "./missing-pods.ts"

const suspended = defineCause("not/suspended", {
  text: "{{kind}} {{name}} is suspended, so it starts nothing.",
  gate: "created",
  certainty: "doubtful",
})
const jobFailed = defineCause("not/job-failed", {
  text: "Job {{name}} has failed: {{message}}",
  gate: "completed",
})
const runsOverlap = defineCause("not/jobs-overlap", {
  text: "The runs of {{name}} overlap: {{jobs}} of its Jobs are active. Its concurrencyPolicy allows that.",
})
const latestJobStuck = defineCause("not/latest-job", {
  text: "Its latest Job, {{name}}, is not making progress.",
})
const runsSkipped = defineCause("note/runs-skipped", {
  text: "Job {{job}} is still running. Until it ends, {{name}} skips its runs: its concurrencyPolicy is Forbid.",
})
const schedule = defineCause("note/schedule", {
  text: {
    default: "{{name}} has the schedule {{schedule}}. It last started a Job at {{time}}.",
    never: "{{name}} has the schedule {{schedule}}, and has not started a Job yet.",
  },
})

const isSuspended = (object: JsonObject): boolean => (object["spec"] as JsonObject | undefined)?.["suspend"] === true
const has = (job: JsonObject, condition: string): boolean => textAt(conditionOf(job, condition), "status") === "True"

/** A Job that is suspended or has failed, or whose Pods do not run. */
export const jobNotComplete: Rule = {
  kinds: ["Job"],
  reasons(subject, ctx) {
    const { object } = subject
    if (isDeleting(subject) || has(object, "Complete")) return []
    if (isSuspended(object)) return [suspension(subject)]
    const pods = controlledBy(ctx, "pods", subject).filter((pod) => textAt(pod, "status", "phase") !== "Succeeded")
    const reasons = pods.length === 0 ? whyNotCreated(subject, ctx) : unready(pods, ctx)
    return has(object, "Failed") ? [failure(subject, reasons, ctx)] : reasons
  },
}

const suspension = ({ object, key, name, kind }: Subject): Reason =>
  suspended({ name, kind: kind.kind }, key, { evidence: () => specEvidence(object, "suspend") })

function failure({ object: job, key, name }: Subject, reasons: readonly Reason[], ctx: DiagnosisContext): Reason {
  const [word, message] = [textAt(conditionOf(job, "Failed"), "reason"), textAt(conditionOf(job, "Failed"), "message")]
  const isLate = word === "DeadlineExceeded"
  const limit = isLate ? "activeDeadlineSeconds" : "backoffLimit"
  function evidence(): Evidence {
    const owner = topOwnerOf(job, ctx)
    const [container] = listAt(job, "spec", "template", "spec", "containers")
    const command = [...textsAt(container, "command"), ...textsAt(container, "args")].join(" ")
    return {
      cards: [cardOf(job)],
      rows: [
        alone(fact(limit, numberAt(job, "spec", limit)), isLate),
        ...(command ? [alone(fact("command", command))] : []),
      ],
      // More tries do not help a program that fails each time.
      field: isLate
        ? fieldOf(owner, `${owner === job ? "spec" : "spec.jobTemplate.spec"}.${limit}`)
        : specField(job, `containers[${textAt(container, "name")}]`, ctx),
      command: describe(job),
    }
  }
  const intro = isLate || reasons.length > 0 ? undefined : words("kept-failing")
  return jobFailed({ name, message }, key, { reasons, card: message, word, intro, evidence })
}

/** A CronJob that is suspended, whose runs overlap, or whose latest Job does not work. */
export const cronJobNotRunning: Rule = {
  kinds: ["CronJob"],
  reasons(subject, ctx) {
    const { object, key, name } = subject
    if (isDeleting(subject)) return []
    const active = listAt(object, "status", "active")
    const latest = controlledBy(ctx, "jobs", subject)
      .toSorted((a, b) => (createdAt(a) < createdAt(b) ? -1 : 1))
      .at(-1)
    const reasons = latest ? ctx.blockersOf(keyOf(latest)) : []
    return [
      ...(isSuspended(object) ? [suspension(subject)] : []),
      ...(active.length > 1 ? [runsOverlap({ name, jobs: active.length }, key)] : []),
      ...(latest && reasons.length > 0 ? [latestJobStuck({ name: nameOf(latest) }, keyOf(latest), { reasons })] : []),
    ]
  },
}

/** When a CronJob runs, and what holds its next run back. Only its author knows whether that is intended. */
export function cronJobNotes({ object, key, name }: Subject): readonly Reason[] {
  const [running] = listAt(object, "status", "active")
  const last = textAt(object, "status", "lastScheduleTime")
  const about = {
    name,
    schedule: textAt(object, "spec", "schedule"),
    time: clockOf(last),
    context: last ? "" : "never",
  }
  return [
    ...(running && textAt(object, "spec", "concurrencyPolicy") === "Forbid"
      ? [runsSkipped({ name, job: textAt(running, "name") }, key)]
      : []),
    schedule(about, key),
  ]
}

const createdAt = (object: JsonObject): string => textAt(object, "metadata", "creationTimestamp")
