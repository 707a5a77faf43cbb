import { useEffect, useRef, useState } from "react"
import { useStore } from "zustand"
import { Commands } from "../dock/commands.tsx"
import { useSettings } from "../state/settings.ts"
import { useText } from "../text.ts"
import { typedAhead } from "../typed-ahead.ts"
import { Edge } from "./edge.tsx"
import { FindBar } from "./find-bar.tsx"
import { PlainLine } from "./plain-line.tsx"
import { PlacesBar } from "./places-bar.tsx"
import { closedScreens, screenOf } from "./screens.ts"
import { keepSessions, sessionOf } from "./sessions.ts"
import { places, usePlaces, type Place } from "./tabs.ts"
import type { XtermScreen } from "./xterm-screen.ts"

keepSessions()
places.subscribe(closedScreens)

/** The terminal: shells on the laptop and on nodes, and the commands that the UI ran. */
export function TerminalView() {
  const all = usePlaces((state) => state.places)
  const shown = usePlaces((state) => state.shown)
  const place = all.find(({ id }) => id === shown) ?? all[0]
  if (!place) return null
  return place.type === "page" ? <PageCommands place={place} /> : <Shell key={place.id} place={place} />
}

function PageCommands({ place }: { readonly place: Place }) {
  const t = useText()
  return (
    <section aria-label={t("terminal>title")} className="flex h-full flex-col" data-testid="terminal">
      <PlacesBar place={place} screen={undefined} onFind={undefined} />
      <div className="min-h-0 flex-1">
        <Commands />
      </div>
    </section>
  )
}

function Shell({ place }: { readonly place: Place }) {
  const t = useText()
  const session = sessionOf(place)
  const reads = useSettings((state) => state.screenReader)
  const wanted = usePlaces((state) => state.wanted)
  const box = useRef<HTMLDivElement>(null)
  const [screen, setScreen] = useState<XtermScreen>()
  const [finding, setFinding] = useState(false)
  const plain = useCoarse()
  const mode = useStore(session.status, (state) => state.mode)

  useEffect(() => {
    let open = true
    void screenOf(place, session, () => setFinding(true)).then((ready) => {
      if (!open || !box.current) return
      ready.mount(box.current)
      setScreen(ready)
    })
    return () => {
      open = false
    }
  }, [place, session])
  useEffect(() => {
    screen?.read(reads)
  }, [screen, reads])
  useEffect(() => {
    if (!screen || wanted === 0) return
    if (!plain) screen.focus()
    const typed = typedAhead.take()
    if (typed !== "") session.press(typed)
  }, [screen, wanted, plain, session])

  return (
    // React Flow captures the space bar unless an element has the `nokey` class.
    <section
      aria-label={t("terminal>title")}
      aria-describedby="terminal-hint"
      className="nokey group/field relative flex h-full flex-col"
      data-testid="terminal"
      data-mode={mode.type}
      data-ready={screen !== undefined}
    >
      <PlacesBar place={place} screen={screen} onFind={() => setFinding(true)} />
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
        className="min-h-0 flex-1 overflow-hidden px-2 pt-1 has-focus-visible:outline-2 has-focus-visible:outline-offset-[-2px] has-focus-visible:outline-accent"
        data-testid="terminal-screen"
      />
      <Edge session={session} />
      {plain && (
        <PlainLine session={session} label={t("terminal>line", { name: place.host ?? t("terminal>laptop") })} />
      )}
    </section>
  )
}

const coarse = matchMedia("(pointer: coarse)")

/** Whether this is a touch device, on which xterm's keyboard input does not work well. */
function useCoarse(): boolean {
  const [is, setIs] = useState(coarse.matches)
  useEffect(() => {
    const listen = (): void => setIs(coarse.matches)
    coarse.addEventListener("change", listen)
    return () => coarse.removeEventListener("change", listen)
  }, [])
  return is
}
