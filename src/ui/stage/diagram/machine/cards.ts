// The cards of a machine's processes and files.
import { parseRelease } from "../../../../core/base/release.ts"
import type { Text } from "../../../../messages/format.ts"
import type { Line, MachineFile, MachineProcess, Words } from "../../../../worker/protocol/machine.ts"
import type { HostView } from "../../../../worker/protocol/protocol.ts"
import { cautionRow, detailRow, problemRow } from "../cards/object-card.ts"
import { atEnd, badge, icon, phrase, present, row, status, text } from "../layout/content.ts"
import type { Card, Mark, Row } from "../layout/content.ts"
import { fold } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { processCondition, processLook } from "../process-status.ts"
import { sentences } from "../scene.ts"

const errorLengthMax = 70
/** A longer path has its directory on a line of its own. */
const wholePathLengthMax = 22

export const processId = (host: string, { name }: Pick<MachineProcess, "name">): string => `${host}/${name}`
export const fileId = (host: string, { path }: MachineFile): string => `${host}:${path}`

const wordsText = (t: Text, words: Words | undefined = ""): string =>
  typeof words === "string" ? words : t(`inside>words>${words.say}`, words.about)

const lineText = (t: Text, { label, value, tag }: Line): string =>
  present(...[label, value, tag].map((words) => wordsText(t, words))).join(" ")

function lineRow({ t, density }: Sheet, { label, value, tag, isWarning }: Line): Row {
  const name = text(wordsText(t, label), value === undefined ? "plain" : "muted", density.small)
  return row(
    phrase(name),
    phrase(
      isWarning && icon("warning", 12, "problem"),
      text(wordsText(t, value), isWarning ? "problem" : "label", density.small),
    ),
    tag !== undefined && phrase(badge(wordsText(t, tag), "flag")),
  )
}

/** Go puts each caller's words before an error, so the cause is at its end. The whole of it is in the process's log. */
function causeIn(error: string): string {
  const clauses = error.replaceAll(/(?<![\w:/])(?:\/[\w.-]+)+\/(?=[\w.-])/g, "").split(": ")
  const endings = clauses.map((_, index) => clauses.slice(index).join(": "))
  return endings.find(({ length }) => length <= errorLengthMax) ?? endings.at(-1) ?? ""
}

/** Each minor release of Kubernetes has another colour than the two before it. */
function colourOf(version: string | undefined): string | undefined {
  const release = parseRelease(version ?? "")
  return release && `var(--identity-${release.minor % 3})`
}

/** A process among several of one part is flat, so that they fit above each other. */
export function processCard(sheet: Sheet, host: HostView, process: MachineProcess, isBrief: boolean): Card {
  const { t, density } = sheet
  const { name, type, version, restarts, isDisabled, lines, calls } = process
  const isAbsent = process.condition === "absent"
  const actual = { name, condition: isAbsent || host.condition === "down" ? "stopped" : process.condition } as const
  const condition = processCondition(host, actual)
  // Before kubeadm has run on a machine, its kubelet cannot start, and a missing manifest is no fault.
  const hasKubelet = host.processes.some((each) => each.name === "kubelet" && each.condition === "running")
  const hasFailed = condition === "ended" || condition === "hung" || (isAbsent && type === "staticPod" && hasKubelet)
  const state = isAbsent
    ? t(`inside>absent>${type}`)
    : hasFailed && restarts
      ? t("inside>restarts", { count: restarts })
      : t(`process>${condition}`)
  const error = process.error ?? ""
  const title = phrase(text(name, "name", density.body))
  const look = isAbsent ? undefined : status(processLook(host, actual))
  const colour = colourOf(version)
  const summary =
    condition === "running" && version
      ? badge(version, colour ? "new" : "quiet")
      : text(state, hasFailed ? "problem" : "muted", density.small)
  const kind = text(t(`inside>type>${type}`), "muted", density.small)
  return {
    id: processId(host.name, process),
    frame: "card",
    isFlat: isBrief,
    colour,
    marks: present<Mark>(hasFailed && "problem", condition !== "running" && "dashed"),
    // Only a service or a component has an inspector and actions.
    selects: host.processes.some((each) => each.name === name) ? undefined : host.name,
    description: sentences(
      `${t(`inside>type>${type}`)} ${name}: ${present(state, version).join(", ")}`,
      ...lines.map((line) => lineText(t, line)),
      ...calls.map(({ to, isWorking }) => t(isWorking ? "inside>calls" : "inside>cannotCall", { name: to })),
      isDisabled && t("inside>disabled"),
      error,
    ),
    rows: [
      row(phrase(kind), title, atEnd(phrase(look, summary))),
      ...(sheet.fold < fold.extras ? lines.map((line) => lineRow(sheet, line)) : []),
      isDisabled ? detailRow(sheet, t("inside>disabled")) : [],
      problemRow(sheet, causeIn(error)),
    ],
  }
}

function faultOf(t: Text, { use, type, volume }: MachineFile): string {
  if (use === "unmounted") return volume ? t("inside>file>noMount", { volume }) : t("inside>file>noVolume")
  return use === "missing" && type === "absent" ? t("inside>file>doesNotExist") : ""
}

export function fileCard(sheet: Sheet, host: string, file: MachineFile, isOfKernel: boolean): Card {
  const { t, density } = sheet
  const { path, type, use, lines } = file
  const nameAt = path.length > wholePathLengthMax ? path.lastIndexOf("/") + 1 : 0
  const fault = faultOf(t, file)
  const absence = type === "absent" && use !== "missing" ? t("inside>file>doesNotExist") : ""
  const caution = use === "changed" ? t(isOfKernel ? "inside>file>changesAtBoot" : "inside>file>changed") : ""
  const name = path.slice(nameAt) + (type === "directory" ? "/" : "")
  return {
    id: fileId(host, file),
    frame: "card",
    marks: present<Mark>((use === "missing" || use === "unmounted") && "problem", type === "absent" && "dashed"),
    selects: host,
    description: sentences(
      t(`inside>file>${type}`, { path }),
      ...lines.map((line) => lineText(t, line)),
      absence,
      fault,
      caution,
    ),
    rows: [
      row(phrase(text(path.slice(0, nameAt), "reference", density.small))),
      row(phrase(icon(type === "directory" ? "disk" : "file", 14), text(name, "name", density.body))),
      ...(sheet.fold < fold.pods ? lines.map((line) => lineRow(sheet, line)) : []),
      detailRow(sheet, absence),
      problemRow(sheet, fault),
      caution === "" ? [] : cautionRow(sheet, caution),
    ],
  }
}
