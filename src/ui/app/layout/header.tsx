import { Menu } from "lucide-react"
import type { ReactNode } from "react"
import { useShallow } from "zustand/react/shallow"
import { pageActions, tabIcons } from "../../tools/actions/page-actions.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { isLive } from "../../platform/is-live.ts"
import { isGuided, isTabShown, offersTerminal, sheetOf, type Tab } from "../../view-state/panes.ts"
import { showTab, toggleTab, useSettings, type Settings } from "../../view-state/settings.ts"
import { useCompact, useIsPhone } from "../../platform/use-compact.ts"
import { useText } from "../../widgets/text.ts"
import { clockText } from "../../platform/time.ts"
import { PlayButton, UnusualSpeed } from "../../stage/timeline/playback.tsx"
import { barButton } from "../../widgets/bar-button.tsx"
import { MenuButton } from "../../widgets/menu-button.tsx"
import { ClassSlot, ProgressSlot, TitleSlot } from "../../widgets/slot.tsx"
import { useScreen } from "../../navigation/navigate.ts"
import { titleOn } from "../../navigation/screen.ts"
import { hasContentFor } from "../../view-state/cluster-contents.ts"
import { Logo, SiteLinks, SiteName, useShowsAllLinks } from "./site-header.tsx"

const MainMenu = lazyComponent(async () => (await import("./main-menu.tsx")).MainMenu)

export const HeaderBar = ({ children }: { readonly children: ReactNode }): ReactNode => (
  <header className="site-header above-cluster">
    {children}
    <ClassSlot.Place className="flex shrink-0 items-center empty:hidden" />
  </header>
)

const mainTools: readonly Tab[] = ["editor", "terminal", "browser", "objects"]

function offeredTools(panes: Settings): readonly Tab[] {
  if (panes.arrangement === "sandbox")
    return mainTools.filter((tab) => panes.closedTabs.includes(tab) || hasContentFor(panes.clusterContents, tab))
  if (!isGuided(panes)) return mainTools
  if (panes.arrangement === "project") return ["editor", "terminal", "browser"]
  return offersTerminal(panes) ? ["terminal"] : []
}

/** Where the user is, and the few controls that apply everywhere. A lesson leaves the tools to the menu. */
export function Header({ children }: { readonly children?: ReactNode }): ReactNode {
  const t = useText()
  const isSandbox = useSettings(({ arrangement }) => arrangement === "sandbox")
  const tools = useSettings(useShallow(offeredTools))
  const compact = useCompact()
  const isReady = useWorld(({ booted }) => booted !== undefined)
  return (
    <HeaderBar>
      <div className="site-place">
        {isLive || isEmbedded ? <Title /> : <Place />}
        <TitleSlot.Place className="flex min-w-0 items-center" />
        <ProgressSlot.Place className="shrink-0 px-4 empty:hidden compact:px-0" />
      </div>
      {!isLive && <UnusualSpeed />}
      {tools.length > 0 && !compact && (
        <div className="mr-2 flex gap-1 border-r border-line pr-3">
          {tools.map((tab) => (
            <ToolToggle key={tab} tab={tab} />
          ))}
        </div>
      )}
      {!compact && <Clock />}
      {!isLive && <PlayButton />}
      {isSandbox && !isLive && !compact && (
        <button
          type="button"
          disabled={!isReady}
          className={barButton}
          onClick={pageActions.share.run}
          data-testid="share-open"
        >
          <pageActions.share.icon size={15} strokeWidth={1.75} aria-hidden="true" />
          {t("share>open")}
        </button>
      )}
      {children}
      <MenuButton menu={MainMenu} className={barButton} data-testid="main-menu">
        <Menu size={16} strokeWidth={1.75} aria-hidden="true" />
        <span className="compact:sr-only">{t("app>menu")}</span>
      </MenuButton>
    </HeaderBar>
  )
}

/** The site's name, and where in the site the user is. */
function Place(): ReactNode {
  const t = useText()
  const isSandbox = useSettings(({ arrangement }) => arrangement === "sandbox")
  const title = useScreen(titleOn) ?? t("course>sandbox")
  const showsAllLinks = useShowsAllLinks()
  return (
    <>
      <SiteName />
      {showsAllLinks ? <SiteLinks current="sandbox" /> : <SiteLinks only="course" />}
      <span aria-hidden="true" hidden={showsAllLinks} className="text-line-strong">
        /
      </span>
      {isSandbox && <h2 className={showsAllLinks ? "sr-only" : "min-w-0 truncate px-2 font-semibold"}>{title}</h2>}
    </>
  )
}

export function ToolToggle({ tab }: { readonly tab: Tab }): ReactNode {
  const t = useText()
  const isPhone = useIsPhone()
  const isShown = useSettings((state) => (isPhone ? sheetOf(state) === tab : isTabShown(state, tab)))
  const Icon = tabIcons[tab]
  return (
    <button
      type="button"
      aria-pressed={isShown}
      title={t(`dock>${tab}`)}
      className={`${barButton} text-muted aria-pressed:bg-hover aria-pressed:text-text forced-colors:aria-pressed:border`}
      onClick={() => (isShown ? toggleTab(tab) : showTab(tab))}
      data-testid={`toggle-${tab}`}
    >
      <Icon size={15} strokeWidth={1.75} aria-hidden="true" />
      <span className="max-[1200px]:sr-only">{t(`dock>${tab}`)}</span>
    </button>
  )
}

/** The name alone, for embeds, exams and `orrery serve`. `label` tells the embeds of one page apart for a screen reader. */
export function Title({ label }: { readonly label?: string | undefined }): ReactNode {
  const t = useText()
  return (
    <h1
      className="flex shrink-0 items-center gap-2 text-[15px] font-semibold tracking-tight compact:text-body"
      translate="no"
    >
      <Logo />
      <span className="mr-2 compact:max-[560px]:sr-only">{t("app>name")}</span>
      {label && (
        <span className="sr-only" translate="yes">
          {label}
        </span>
      )}
    </h1>
  )
}

export function Clock(): ReactNode {
  const t = useText()
  const clock = useWorld(({ booted, now }) => booted && clockText(booted.epochMicros, now))
  return (
    <span
      className="px-2 text-muted tabular-nums empty:hidden"
      title={t("app>clockHint")}
      translate="no"
      data-testid="clock"
    >
      {clock}
    </span>
  )
}
