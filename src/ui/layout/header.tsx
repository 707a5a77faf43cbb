import { GraduationCap } from "lucide-react"
import { useWorld } from "../engine/world.ts"
import { NamespaceFilter } from "../explorer/namespace-filter.tsx"
import { Clusters, ShareButton } from "../saved-clusters/clusters.tsx"
import { pageActions } from "../palette/of-page.ts"
import { lazyComponent } from "../lazy.tsx"
import { barButton, BarMenu } from "../widgets/bar-button.tsx"
import { useText } from "../text.ts"
import { SearchField } from "./search-field.tsx"
import { isLive } from "../state/is-live.ts"
import { settings, useSettings } from "../state/settings.ts"
import { clockText, elapsedText } from "../time.ts"

const ViewMenu = lazyComponent(async () => (await import("./view-menu.tsx")).ViewMenu)

export function Header({ compact }: { readonly compact: boolean }) {
  const t = useText()
  return (
    <header className="flex h-10 shrink-0 items-center gap-3 border-b border-line bg-surface px-3 compact:h-8 compact:gap-2 compact:px-2">
      <Title />
      {!compact && !isLive && <LessonsButton />}
      <Clock />
      <div className="ml-auto flex min-w-0 items-center gap-0.5">
        <div className="mr-2 flex min-w-0 items-center gap-1.5 compact:mr-0.5 max-[640px]:hidden">
          <SearchField className="w-44 compact:w-32" testId="find" />
          <NamespaceFilter testId="filter" />
        </div>
        {!isLive && <Clusters />}
        <BarMenu menu={ViewMenu} data-testid="view-menu">
          {t("app>view")}
        </BarMenu>
        {!isLive && <ShareButton />}
        <HelpButton />
      </div>
    </header>
  )
}

export function Title() {
  const t = useText()
  return (
    <h1 className="flex items-center gap-2 text-[15px] font-semibold tracking-tight compact:text-body">
      <Logo />
      {t("app>name")}
    </h1>
  )
}

export function HelpButton() {
  const t = useText()
  return (
    <button
      type="button"
      title={t("help>open")}
      aria-keyshortcuts="?"
      className={barButton}
      onClick={pageActions.help.run}
      data-testid="help"
    >
      {t("help>press>help")}
    </button>
  )
}

export function Clock() {
  const t = useText()
  const booted = useWorld((state) => state.booted)
  const clock = useWorld((state) => (state.booted ? clockText(state.booted.epochMicros, state.now) : ""))
  const elapsed = useWorld(({ now }) => elapsedText(now))
  if (!booted) return null
  return (
    <span className="flex items-baseline gap-2 font-mono text-small" title={t("app>clockHint")} data-testid="clock">
      <span>
        {clock} <span className="text-tiny text-muted max-[560px]:hidden">{t("app>utc")}</span>
      </span>
      {/* The left border separates the elapsed time from the clock. Without it, "UTC +02:00" reads as a time zone. */}
      <span className="border-l border-line pl-2 text-muted max-[560px]:hidden">{elapsed}</span>
    </span>
  )
}

/** Shows or hides the lesson pane. */
function LessonsButton() {
  const t = useText()
  const open = useSettings((state) => state.lessonOpen)
  return (
    <button
      type="button"
      aria-pressed={open}
      aria-keyshortcuts="O"
      title={t(open ? "lesson>hide" : "lesson>show")}
      className={`mr-1 inline-flex h-7 items-center gap-1.5 rounded-card border px-2 text-small hover:bg-hover ${open ? "border-accent" : "border-line"}`}
      onClick={() => settings.setState({ lessonOpen: !open })}
      data-testid="lessons"
    >
      <GraduationCap size={15} strokeWidth={1.75} aria-hidden="true" className={open ? "text-accent" : "text-muted"} />
      {t("lesson>open")}
    </button>
  )
}

/** The logo: orbits around a hub, like an orrery. */
function Logo() {
  return (
    <svg width="20" height="20" viewBox="0 0 20 20" aria-hidden="true" fill="none" stroke="currentColor">
      <circle cx="10" cy="10" r="8.25" strokeOpacity=".45" />
      <circle cx="10" cy="10" r="4.75" strokeOpacity=".7" />
      <circle cx="10" cy="10" r="1.75" fill="var(--accent)" stroke="none" />
      <circle cx="15.8" cy="4.2" r="1.75" fill="currentColor" stroke="none" />
      <circle cx="6.2" cy="12.9" r="1.4" fill="currentColor" stroke="none" />
    </svg>
  )
}
