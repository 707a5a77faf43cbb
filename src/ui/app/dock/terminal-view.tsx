import { useEffect, useRef, useState, type ReactNode } from "react"
import { useStore } from "zustand"
import { CoachNote } from "../../tools/advice/coach-note.tsx"
import { Commands } from "./commands.tsx"
import { settings, useSettings } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { typedAhead } from "../../platform/typed-ahead.ts"
import { StatusNotice } from "../../tools/terminal/status-notice.tsx"
import { FindBar } from "../../tools/terminal/find-bar.tsx"
import { PlainLine } from "../../tools/terminal/plain-line.tsx"
import { TabBar } from "../../tools/terminal/tab-bar.tsx"
import { disposeClosedScreens, screenOf } from "../../tools/terminal/screens.ts"
import { syncSessions, sessionOf } from "../../tools/terminal/sessions.ts"
import {
  showShellUnfocused,
  terminalTabs,
  useTerminalTabs,
  type TerminalTab,
} from "../../cluster/engine/terminal-tabs.ts"
import type { XtermScreen } from "../../tools/terminal/xterm-screen.ts"
import { useIsTouch } from "../../platform/use-compact.ts"
import { AddressOffer } from "../../tools/terminal/address-offer.tsx"
import { lazyComponent } from "../../widgets/lazy.tsx"

const TranscriptView = lazyComponent(
  async () => (await import("../../tools/terminal/reader/transcript-view.tsx")).TranscriptView,
  { heavy: true, placeholder: "terminal>loading" },
)

syncSessions()
terminalTabs.subscribe(disposeClosedScreens)
// The view that replaces the current one must not repeat an earlier request for the focus.
settings.subscribe(({ screenReader }, before) => {
  if (screenReader !== before.screenReader) showShellUnfocused(terminalTabs.getState().shown)
})

/** The terminal: shells on the laptop and on nodes, and the commands that the UI ran. */
export function TerminalView() {
  const all = useTerminalTabs((state) => state.tabs)
  const shown = useTerminalTabs((state) => state.shown)
  const screenReader = useSettings((state) => state.screenReader)
  const tab = all.find(({ id }) => id === shown) ?? all[0]
  if (!tab) return null
  if (tab.type === "page") return <PageCommands tab={tab} />
  return screenReader ? <SpokenShell key={tab.id} tab={tab} /> : <Shell key={tab.id} tab={tab} />
}

function SpokenShell({ tab }: { readonly tab: TerminalTab }): ReactNode {
  const t = useText()
  const session = sessionOf(tab)
  const mode = useStore(session.status, (state) => state.mode)
  return (
    <section
      aria-label={t("terminal>title")}
      className="nokey group/field flex h-full flex-col"
      data-testid="terminal"
      data-mode={mode.type}
      data-ready
    >
      <TabBar tab={tab} screen={undefined} onFind={undefined} />
      <TranscriptView session={session} />
      <CoachNote place={tab.id} />
      <AddressOffer tabId={tab.id} />
      <StatusNotice session={session} />
    </section>
  )
}

function PageCommands({ tab }: { readonly tab: TerminalTab }) {
  const t = useText()
  return (
    <section aria-label={t("terminal>title")} className="flex h-full flex-col" data-testid="terminal">
      <TabBar tab={tab} screen={undefined} onFind={undefined} />
      <div className="min-h-0 flex-1">
        <Commands />
      </div>
    </section>
  )
}

function Shell({ tab }: { readonly tab: TerminalTab }) {
  const t = useText()
  const session = sessionOf(tab)
  const focusRequests = useTerminalTabs((state) => state.focusRequests)
  const box = useRef<HTMLDivElement>(null)
  const [screen, setScreen] = useState<XtermScreen>()
  const [finding, setFinding] = useState(false)
  const plain = useIsTouch()
  const mode = useStore(session.status, (state) => state.mode)

  useEffect(() => {
    let open = true
    void screenOf(tab, session, () => setFinding(true)).then((ready) => {
      if (!open || !box.current) return
      ready.mount(box.current)
      setScreen(ready)
    })
    return () => {
      open = false
    }
  }, [tab, session])
  useEffect(() => {
    if (!screen || focusRequests === 0) return
    if (!plain) screen.focus()
    const typed = typedAhead.take()
    if (typed !== "") session.press(typed)
  }, [screen, focusRequests, plain, session])

  return (
    // The `nokey` class stops the diagram library (React Flow) from capturing the space bar.
    <section
      aria-label={t("terminal>title")}
      className="nokey group/field relative flex h-full flex-col"
      data-testid="terminal"
      data-mode={mode.type}
      data-ready={screen !== undefined}
    >
      <TabBar tab={tab} screen={screen} onFind={() => setFinding(true)} />
      {finding && screen && (
        <FindBar
          screen={screen}
          onClose={() => {
            setFinding(false)
            screen.focus()
          }}
        />
      )}
      <div
        ref={box}
        className="min-h-0 flex-1 overflow-hidden border-l-2 border-surface pt-1 pr-2 pl-3.5 has-focus-visible:border-accent"
        translate="no"
        data-testid="terminal-screen"
      />
      <CoachNote place={tab.id} />
      <AddressOffer tabId={tab.id} />
      <StatusNotice session={session} />
      {plain && <PlainLine session={session} label={t("terminal>line", { name: tab.host ?? t("terminal>laptop") })} />}
    </section>
  )
}
