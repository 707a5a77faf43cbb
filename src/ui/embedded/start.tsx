import { StrictMode } from "react"
import { createRoot } from "react-dom/client"
import { unreachable } from "../../base/assert.ts"
import { micros } from "../../base/time.ts"
import type { ClusterOrder } from "../../protocol/embed.ts"
import type { EngineHandle } from "../../protocol/protocol.ts"
import { speak } from "../../messages/say.ts"
import { connect } from "../engine/connection.ts"
import { world } from "../engine/world.ts"
import { settings } from "../state/settings.ts"
import { listenForShortcuts } from "../shortcuts.ts"
import { startMessages } from "../text.ts"
import { fetchLateParts } from "../late.tsx"
import { keepTheme } from "../state/theme.ts"
import { readAddress } from "./address.ts"
import { EmbeddedApp } from "./app.tsx"
import { isSandboxed, visitLink } from "../state/visit.ts"
import { heedAttention } from "./attention.ts"
import { askElement, converse } from "./host.ts"
import { leaving } from "./leave.ts"
import { keepHeight } from "./height.ts"
import { PlaybackApp } from "./playback-app.tsx"
import { playInLoop } from "./playback.ts"
import { markUsed, takeSnapshot, type Snapshot } from "./snapshot.ts"
import { applyText, inTurn, openWanted, showMoment } from "./world.ts"

/** Starts an embedded cluster with the options in the frame's URL. */
export async function startEmbed(engine: EngineHandle): Promise<void> {
  const root = document.getElementById("root")
  if (!root) throw new Error("the frame has no element with the id root")
  const wanted = readAddress(location.hash)
  // A frame that is opened in a tab of its own has no host page.
  const host = parent === window ? undefined : wanted.host
  const snapshot =
    wanted.restore && host !== undefined
      ? await askElement<Snapshot | undefined>(host, { type: "snapshot/restore" })
      : undefined
  settings.setState({ theme: wanted.theme, ...(wanted.panes[0] && { sheet: wanted.panes[0] }) })
  startMessages()
  document.documentElement.lang = speak(wanted.language)
  keepTheme()
  if (!wanted.loop) listenForShortcuts()
  connect(engine)
  heedAttention()
  if (isSandboxed()) document.addEventListener("click", visitLink)
  for (const type of ["pointerdown", "keydown"]) addEventListener(type, markUsed, { capture: true })
  const replyWithSnapshot = (port: MessagePort): void =>
    inTurn(async () => port.postMessage(await takeSnapshot(wanted)))
  if (host !== undefined) converse(host, (order) => obey(order, engine, begin), replyWithSnapshot)
  if (wanted.loop) playInLoop(engine, snapshot?.paused)
  const begin = openWanted(engine, wanted, snapshot?.session)
  keepHeight(wanted.lesson !== undefined || wanted.scenario !== undefined)
  if (!wanted.loop) fetchLateParts()
  createRoot(root).render(
    <StrictMode>
      {wanted.loop ? <PlaybackApp /> : <EmbeddedApp panes={wanted.panes} reset={begin} leave={leaving(engine)} />}
    </StrictMode>,
  )
}

function obey(order: ClusterOrder, engine: EngineHandle, begin: () => void): void {
  if (order.type !== "theme") markUsed()
  switch (order.type) {
    case "theme":
      return settings.setState({ theme: order.theme })
    case "reset":
      // The worker of a failed engine may be gone.
      return world.getState().failed ? location.reload() : begin()
    case "seek":
      return showMoment(engine, micros(Math.round(order.seconds * 1_000_000)))
    case "apply":
      return applyText(order.manifest)
    default:
      return unreachable(order)
  }
}
