import { ArrowLeft, ArrowRight, RotateCw } from "lucide-react"
import { useState, type ReactNode } from "react"
import { urlOfTyped } from "../../core/base/url.ts"
import { browserLimits, type BrowserTab } from "../../worker/protocol/browser.ts"
import { act } from "../engine/connection.ts"
import { useText } from "../text.ts"
import { IconButton } from "../widgets/icon-button.tsx"

export function AddressBar({ tab }: { readonly tab: BrowserTab }): ReactNode {
  const t = useText()
  const { page, loading, canGoBack, canGoForward, autoRefresh } = tab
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
  const buttons = [
    ["back", ArrowLeft, canGoBack],
    ["forward", ArrowRight, canGoForward],
    ["reload", RotateCw, current !== undefined],
  ] as const
  return (
    <div className="relative shrink-0 border-b border-line p-1">
      <div className="flex items-center">
        {buttons.map(([name, icon, isEnabled]) => (
          <IconButton
            key={name}
            icon={icon}
            label={t(`browser>${name}`)}
            disabled={!isEnabled}
            className="size-6.5!"
            onClick={() => act({ type: `browser/${name}` })}
          />
        ))}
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
        <button
          type="button"
          aria-pressed={autoRefresh}
          title={t("browser>autoRefreshHint")}
          disabled={current === undefined}
          className="h-6.5 shrink-0 rounded-card border border-line px-1.5 text-small hover:bg-hover disabled:opacity-40 aria-pressed:border-accent aria-pressed:bg-accent aria-pressed:text-on-accent"
          onClick={() => act({ type: "browser/auto-refresh", on: !autoRefresh })}
        >
          {t("browser>autoRefresh")}
        </button>
      </div>
      {isInvalid && (
        <p role="alert" className="px-1 pt-1 text-small text-failed">
          {t("browser>invalid")}
        </p>
      )}
      {loading !== undefined && <div className="absolute -bottom-px left-0 h-0.5 w-1/3 bg-accent" />}
    </div>
  )
}
