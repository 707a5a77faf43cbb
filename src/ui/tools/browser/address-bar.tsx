import { ArrowLeft, ArrowRight, RotateCw } from "lucide-react"
import { useState, type ReactNode } from "react"
import { urlOfTyped } from "../../../core/base/url.ts"
import { browserLimits, type BrowserTab } from "../../../worker/protocol/browser.ts"
import { act } from "../../cluster/engine/connection.ts"
import { useText } from "../../widgets/text.ts"
import { IconButton } from "../../widgets/icon-button.tsx"
import { IconMenu } from "../../widgets/bar-button.tsx"
import { PaneBar, PaneButtons } from "../../widgets/pane-bar.tsx"
import { useSettings } from "../../view-state/settings.ts"
import { isCalm } from "../../view-state/panes.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"

const BrowserMenu = lazyComponent(async () => (await import("./browser-menu.tsx")).BrowserMenu)

export function AddressBar({ tab }: { readonly tab: BrowserTab }): ReactNode {
  const t = useText()
  const { page, loading, canGoBack, canGoForward, autoRefresh } = tab
  const hasPaneButtons = useSettings((state) => !isCalm(state) || state.maximized === "browser")
  const current = loading ?? page?.visit.url
  // What the user is typing. A refresh must not replace it.
  const [typed, setTyped] = useState<string>()
  const [isInvalid, setInvalid] = useState(false)
  const edit = (text: string | undefined): void => {
    setTyped(text)
    setInvalid(false)
  }
  const submit = (): void => {
    const url = urlOfTyped(typed ?? current ?? "")
    if (url === undefined) return setInvalid(true)
    edit(undefined)
    act({ type: "browser/open", url })
  }
  return (
    <div className="relative shrink-0">
      <PaneBar>
        {canGoBack && (
          <IconButton icon={ArrowLeft} label={t("browser>back")} onClick={() => act({ type: "browser/back" })} />
        )}
        {canGoForward && (
          <IconButton icon={ArrowRight} label={t("browser>forward")} onClick={() => act({ type: "browser/forward" })} />
        )}
        {!autoRefresh && (
          <IconButton
            icon={RotateCw}
            label={t("browser>reload")}
            disabled={current === undefined}
            onClick={() => act({ type: "browser/reload" })}
          />
        )}
        <input
          aria-label={t("browser>address")}
          aria-invalid={isInvalid}
          placeholder={t("browser>placeholder")}
          inputMode="url"
          enterKeyHint="go"
          autoCapitalize="none"
          autoComplete="off"
          spellCheck={false}
          maxLength={browserLimits.urlLength}
          className="mx-1 h-6.5 w-0 flex-1 rounded-full border border-line bg-canvas px-2.5 text-small"
          value={typed ?? current ?? ""}
          onChange={({ target }) => edit(target.value)}
          onFocus={({ target }) => target.select()}
          onBlur={() => edit(undefined)}
          onKeyDown={({ key }) => (key === "Enter" ? submit() : key === "Escape" ? edit(undefined) : undefined)}
        />
        <IconMenu menu={BrowserMenu} label={t("browser>options")} data-testid="browser-options" />
        {hasPaneButtons && <PaneButtons pane="browser" />}
      </PaneBar>
      {isInvalid && (
        <p role="alert" className="px-1 pt-1 text-small text-failed">
          {t("browser>invalid")}
        </p>
      )}
      {loading !== undefined && <div className="absolute -bottom-px left-0 h-0.5 w-1/3 bg-accent" />}
    </div>
  )
}
