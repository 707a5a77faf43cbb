// The links between a machine's processes, and between them and their files.
import type { MachineDetail, MachineFile, MachineProcess } from "../../../../worker/protocol/machine.ts"
import type { Sheet } from "../layout/sheet.ts"
import type { Link } from "../layout/wire.ts"
import { fileId, processId } from "./cards.ts"

const working = "var(--accent)"

function stateOf({ use }: MachineFile, isRunning: boolean): Link["state"] {
  if (use === "missing" || use === "unmounted") return "broken"
  return isRunning && use !== "changed" ? "active" : "inactive"
}

function labelOf({ t }: Sheet, { use, volume }: MachineFile, { type }: MachineProcess): string | undefined {
  if (use !== "read" && use !== "written") return undefined
  if (volume !== undefined) return t("inside>wire>mounted", { volume })
  return t(type === "kernel" ? "inside>wire>atBoot" : `inside>wire>${use}`)
}

/** Each arrow points the way that data goes. */
export function fileLinks(sheet: Sheet, { name, parts }: MachineDetail, isWide: boolean): readonly Link[] {
  return parts.flatMap(({ processes, files }) => {
    const isRunning = processes.some(({ condition }) => condition === "running")
    // Below a stack, one arrow points at all of it. Beside it, that would single out a card.
    const users = isWide ? processes.slice(-1) : processes
    const used = files.filter(({ use }) => use !== "unused")
    return used.flatMap((file) =>
      users.map((process): Link => {
        const [ofFile, ofProcess] = [fileId(name, file), processId(name, process)]
        const state = stateOf(file, isRunning)
        return {
          ...(file.use === "written" ? { from: ofProcess, to: ofFile } : { from: ofFile, to: ofProcess }),
          state,
          heading: isWide ? undefined : "across",
          colour: working,
          isBlocked: state === "broken",
          label: isWide && state === "active" ? labelOf(sheet, file, process) : undefined,
        }
      }),
    )
  })
}

/** A line to one card of a stack would cross the others, so only cards that stand alone get one. */
export function callLinks(machines: readonly MachineDetail[]): readonly Link[] {
  const ends = machines.flatMap(({ name, parts }) =>
    parts.flatMap(({ processes, files }) => [
      ...(processes.length === 1 ? processes.map((process) => processId(name, process)) : []),
      ...files.map((file) => fileId(name, file)),
    ]),
  )
  return machines.flatMap(({ name, parts }) =>
    parts
      .flatMap(({ processes }) => processes)
      .flatMap((process) =>
        process.calls
          .filter(({ to }) => ends.includes(to))
          .map(({ to, isWorking }) => ({
            from: processId(name, process),
            to,
            purpose: "call",
            colour: working,
            state: !isWorking ? "broken" : process.condition === "running" ? "active" : "inactive",
            isBlocked: !isWorking,
          })),
      ),
  )
}
