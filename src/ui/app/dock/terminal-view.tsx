import { useEffect, useRef, useState } from "react"
import { useStore } from "zustand"
import { CoachNote } from "../../tools/advice/coach-note.tsx"
import { Commands } from "./commands.tsx"
import { useSettings } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { typedAhead } from "../../platform/typed-ahead.ts"
import { StatusNotice } from "../../tools/terminal/status-notice.tsx"
import { FindBar } from "../../tools/terminal/find-bar.tsx"
import { PlainLine } from "../../tools/terminal/plain-line.tsx"
import { TabBar } from "../../tools/terminal/tab-bar.tsx"
import { disposeClosedScreens, screenOf } from "../../tools/terminal/screens.ts"
import { syncSessions, sessionOf } from "../../tools/terminal/sessions.ts"
import { terminalTabs, useTerminalTabs, type TerminalTab } from "../../cluster/engine/terminal-tabs.ts"
import type { XtermScreen } from "../../tools/terminal/xterm-screen.ts"
import { useIsTouch } from "../../platform/use-compact.ts"
import { AddressOffer } from "../../tools/terminal/address-offer.tsx"

syncSessions()
terminalTabs.subscribe(disposeClosedScreens)

/** The terminal: shells on the laptop and on nodes, and the commands that the UI ran. */
export function TerminalView() {
  const all = useTerminalTabs((state) => state.tabs)
  const shown = useTerminalTabs((state) => state.shown)
  const tab = all.find(({ id }) => id === shown) ?? all[0]
  if (!tab) return null
  return tab.type === "page" ? <PageCommands tab={tab} /> : <Shell key={tab.id} tab={tab} />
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
  const screenReader = useSettings((state) => state.screenReader)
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
    screen?.setScreenReaderMode(screenReader)
  }, [screen, screenReader])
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
      aria-describedby="terminal-hint"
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
      <p id="terminal-hint" className="sr-only">
        {t("terminal>hint")}
      </p>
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
