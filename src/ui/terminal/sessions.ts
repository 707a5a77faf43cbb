import { sayText } from "../../messages/say.ts"
import { editText } from "../editor/task.ts"
import { complete, newName, onFrame, startLine, tellLine } from "../engine/connection.ts"
import { world } from "../engine/world.ts"
import { settings } from "../state/settings.ts"
import { download } from "./download.ts"
import { History } from "./history.ts"
import type { Outside } from "./session-contract.ts"
import { Session } from "./session.ts"
import { closeShell, places, type Place } from "./tabs.ts"

const sessions = new Map<string, Session>()
const histories = new Map<string, History>()

/** A tab's session, created on first use. */
export function sessionOf({ id, host }: Place): Session {
  const known = sessions.get(id)
  if (known) return known
  const session = new Session(outsideOf(id, host), historyOf(host === undefined ? "laptop" : "node"), host)
  sessions.set(id, session)
  return session
}

/** All shells of the laptop share one history, and those of nodes another. */
function historyOf(place: string): History {
  const history = histories.get(place) ?? new History(place)
  histories.set(place, history)
  return history
}

const outsideOf = (id: string, host: string | undefined): Outside => ({
  run: (line, shell, hear) =>
    startLine(line, { shell, ...(host === undefined ? {} : { host }), follow: settings.getState().followLines }, hear),
  interrupt: (run) => tellLine({ type: "interrupt", run }),
  type: (run, text) => tellLine({ type: "type", run, text }),
  eof: (run) => tellLine({ type: "eof", run }),
  edited: (run, text) => tellLine({ type: "edited", run, text }),
  async download(url) {
    const result = await download(url)
    return "text" in result
      ? result
      : { problem: sayText(`terminal>download>${result.problem}`, { status: result.status ?? 0 }) }
  },
  downloaded: (run, text) => tellLine({ type: "downloaded", run, text }),
  complete: (shell, line, cursor) => complete({ shell, line, cursor, ...(host === undefined ? {} : { host }) }),
  edit: editText,
  moment() {
    const { branch, now, timeline } = world.getState()
    return { branch, now, branches: timeline?.branches ?? [] }
  },
  newShell: newName,
  close: () => closeShell(id),
  words: {
    pasteTooLong: ({ characters, lines }) =>
      sayText("terminal>pasteTooLong", {
        characters: characters.toLocaleString("en"),
        lines: lines.toLocaleString("en"),
      }),
    notDownloaded: (url, problem = sayText("terminal>download>notTyped")) =>
      sayText("terminal>download>offer", { url, problem }),
    tooLong: () => sayText("terminal>tooLong"),
    lost: () => sayText("terminal>lost", { name: host ?? "laptop" }),
  },
})

/** Keeps the sessions in sync with the world's time, and closes those whose tab was closed. */
export function keepSessions(): void {
  onFrame(() => {
    for (const session of sessions.values()) session.moved()
  })
  places.subscribe(({ places: all }) => {
    for (const [id, session] of sessions) {
      if (all.some((each) => each.id === id)) continue
      sessions.delete(id)
      session.leave()
    }
  })
}
