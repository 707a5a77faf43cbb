import { useEffect, useState, type ReactNode } from "react"
import type { MessageKey } from "../../messages/format.ts"
import { whenIdle } from "../platform/idle.ts"
import { adviceFor, reportUnlessDownload } from "../platform/page-errors.ts"
import { useText } from "./text.ts"
import { useDelayedFlag } from "../platform/use-delayed-flag.ts"
import { Button } from "./button.tsx"

interface LazyOptions {
  /** The placeholder text while it loads. A component that opens over the page has none. */
  readonly placeholder?: MessageKey | undefined
  /** Load only on demand, without prefetching. */
  readonly heavy?: boolean
  /** Show neither a loading state nor a failed download. */
  readonly silent?: boolean
  /**
   * For a component that is mounted from the start: do not load it until the page has drawn the cluster's first node
   * heartbeat.
   */
  readonly deferred?: boolean
}

type Component<Props> = (props: Props) => ReactNode

type LoadState = { readonly type: "coming" | "here" } | { readonly type: "missing"; readonly error: unknown }

const prefetches: (() => Promise<void>)[] = []

/**
 * Creates a lazily loaded component. Unless it is `heavy`, it is prefetched soon after the first node heartbeat is
 * drawn. It loads earlier on demand, and renders synchronously once loaded. Browsers cache failed imports, so only a
 * reload can retry.
 */
export function lazyComponent<Props extends object>(
  fetch: () => Promise<Component<Props>>,
  { placeholder, heavy = false, silent = false, deferred = false }: LazyOptions = {},
): Component<Props> {
  let Fetched: Component<Props> | undefined
  const load = async (): Promise<void> => {
    const component = await fetch()
    Fetched ??= component
  }
  if (!heavy) prefetches.push(load)
  return function Late(props: Props) {
    const [state, setState] = useState<LoadState>({ type: "coming" })
    useEffect(() => {
      if (!Fetched)
        (deferred ? firstHeartbeat().then(load) : load()).then(
          () => setState({ type: "here" }),
          (error: unknown) => {
            setState({ type: "missing", error })
            if (silent) reportUnlessDownload(error)
          },
        )
    }, [])
    if (Fetched) return <Fetched {...props} />
    if (silent) return null
    if (state.type === "missing") return <LoadError error={state.error} over={placeholder === undefined} />
    return <Loading placeholder={placeholder} />
  }
}

/** After the first heartbeat is drawn, prefetches the remaining components one at a time while the browser is idle. */
export const prefetchComponents = (): void => void firstHeartbeat().then(fetchComponents)

const firstHeartbeat = (): Promise<void> =>
  new Promise((resolve) =>
    new PerformanceObserver((_, observer) => {
      observer.disconnect()
      resolve()
    }).observe({ type: "mark", buffered: true }),
  )

export async function fetchComponents(): Promise<void> {
  for (const load of prefetches) {
    await new Promise<void>((resolve) => whenIdle(resolve))
    // A failure is reported when the component is used.
    await load().catch(() => {})
  }
}

/** A dialog that loads faster than this shows no loading message. */
const delayMillis = 400
const over = "floating appear fixed inset-x-3 top-14 z-50 mx-auto w-fit max-w-md px-4 py-3"

function Loading({ placeholder }: Pick<LazyOptions, "placeholder">) {
  const t = useText()
  const long = useDelayedFlag(placeholder === undefined, delayMillis)
  useEffect(() => {
    if (placeholder !== undefined) return
    // A component without a placeholder is a dialog. Keys pressed while it loads are meant for it, so keep them from
    // triggering page shortcuts.
    const keep = (event: KeyboardEvent): void => event.stopPropagation()
    addEventListener("keydown", keep, true)
    return () => removeEventListener("keydown", keep, true)
  }, [placeholder])
  if (placeholder !== undefined) return <p className="p-3 text-muted">{t(placeholder)}</p>
  return long ? <output className={over}>{t("late>coming")}</output> : null
}

function LoadError({ error, over: isOverlay }: { readonly error: unknown; readonly over: boolean }) {
  const t = useText()
  const [read, setRead] = useState(false)
  if (read) return null
  return (
    <div role="alert" className={isOverlay ? over : "p-3"} data-testid="missing">
      <p className="font-medium">{t("late>missing")}</p>
      <p className="mt-0.5 text-muted">{adviceFor(error)}</p>
      <code className="mt-1.5 line-clamp-4 wrap-anywhere text-muted" translate="no">
        {String(error)}
      </code>
      <div className="mt-2.5 flex flex-wrap gap-2">
        <Button variant="secondary" onClick={() => location.reload()}>
          {t("failure>again")}
        </Button>
        {isOverlay && (
          <Button variant="secondary" onClick={() => setRead(true)}>
            {t("refused>dismiss")}
          </Button>
        )}
      </div>
    </div>
  )
}
