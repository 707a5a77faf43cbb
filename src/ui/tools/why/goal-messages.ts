// Turns the worker's report on a goal into the candidates for its message.
import { textAt } from "../../../core/base/json-path.ts"
import { causesText } from "../../../messages/explanation-text.ts"
import type { Text } from "../../../messages/format.ts"
import { isCause, type Reason } from "../../../teaching/diagnosis/cause.ts"
import { givesAway } from "../../../teaching/lessons/giveaways.ts"
import { commandFailed, notApplied, notBuilt } from "../../../teaching/why/review/unused-work.ts"
import type { GoalReport } from "../../../worker/protocol/scenario.ts"
import type { Message } from "./choose-message.ts"
import { claimsInError, plainError } from "./plain-error.ts"

/** A longer finding lists several things, or quotes a file or a page. */
const briefLength = 200

/** What the author, the check, the comparison and "Why?" say about a goal. `why` is the author's advice. */
export function goalMessages(t: Text, why: string, report: GoalReport | undefined): readonly Message[] {
  if (!report) return [{ rank: "observed", source: "advice", text: why }]
  const { stage, text, causes } = report
  // Until an attempt has settled, the author's advice may describe the time before it.
  if (stage === "checking" || stage === "settling") return [waiting(text || t(`why>goal>${stage}`))]
  const ofCauses = causes.map((cause) => causeMessage(t, cause))
  return [
    comparisonMessage(report),
    ...ofCauses.filter(({ source }) => source !== "diagnosis"),
    adviceMessage(report.why ?? why, report),
    ...ofCauses.filter(({ source }) => source === "diagnosis"),
    findingMessage(report),
  ]
}

export const waiting = (text: string): Message => ({ rank: "symptom", source: "waiting", text })

export const fallback = (text: string): Message => ({ rank: "symptom", source: "fallback", text })

function comparisonMessage({ comparison }: GoalReport): Message {
  const { mistake, correction = [], isUntried } = comparison ?? {}
  return {
    rank: isUntried ? "observed" : "proved",
    source: "comparison",
    text: causesText(mistake ? [mistake.reason] : []),
    correction: causesText(correction),
    rule: mistake?.reason.say,
    claims: mistake?.claims,
  }
}

function adviceMessage(text: string, report: GoalReport): Message {
  const { isAdviceGeneral, adviceClaims, valuesToFind = [] } = report
  const rank = isAdviceGeneral ? "symptom" : "observed"
  // What the check has seen in the cluster is no secret.
  const hidden = valuesToFind.filter((value) => !report.text.includes(value))
  return givesAway(text, hidden)
    ? { rank, source: "advice", text: "", correction: text }
    : { rank, source: "advice", text, claims: adviceClaims }
}

const findingMessage = ({ text, answer, claims, comparesValues, isOfTest }: GoalReport): Message => ({
  rank: comparesValues && text.length <= briefLength ? "observed" : "symptom",
  source: isOfTest ? "test" : "finding",
  text,
  correction: answer,
  claims,
})

function causeMessage(t: Text, cause: Reason): Message {
  const { say, about, claim, logsCommand } = cause
  if (isCause(cause, commandFailed)) {
    const output = textAt(about, "error")
    const text = plainError(t, output)
    const claims = text === undefined ? [] : claimsInError(output)
    return { rank: "refused", source: "failure", text: text ?? t("why>error>command"), output, claims }
  }
  return {
    // Until these files are used, the cluster does not have the learner's latest work.
    rank: isCause(cause, notApplied, notBuilt) ? "refused" : "observed",
    source: claim?.type === "blame" ? "review" : "diagnosis",
    text: causesText([cause]) + (logsCommand ? ` ${t("why>goal>logs", { command: logsCommand })}` : ""),
    rule: say,
    claims: claim && (claim.field ?? claim.value ?? claim.object ?? claim.command) ? [claim] : [],
  }
}
