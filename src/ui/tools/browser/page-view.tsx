import { Info } from "lucide-react"
import { useEffect, useMemo, useRef, useState, type ReactNode } from "react"
import { resolveUrl } from "../../../core/base/url.ts"
import type { BrowserInput, Page } from "../../../worker/protocol/browser.ts"
import { act } from "../../cluster/engine/connection.ts"
import { refuse } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { Strip } from "../../widgets/strip.tsx"
import { frameDocument, frameSandbox, type FrameKey, type FrameNavigation } from "./frame-document.ts"
import { safePage } from "./sanitize.ts"

/** The request for a link or a form on the page at `base`. Undefined if it does not lead to a web address. */
function inputFor(base: string, { link, method, form }: FrameNavigation): BrowserInput | undefined {
  const url = resolveUrl(base, link)
  if (url === undefined) return undefined
  if (form === undefined) return { type: "browser/open", url }
  if (method?.toLowerCase() === "post") return { type: "browser/open", url, text: form }
  return { type: "browser/open", url: `${url.replace(/\?.*/, "")}?${form}` }
}

/** A low pane would otherwise show little more than a site's header. */
const zoomOutIfLow = "<style>@media (max-height: 220px) { html { zoom: 0.75 } }</style>"

/** A response, rendered in the confined frame. */
export function PageView({ page }: { readonly page: Page }): ReactNode {
  const t = useText()
  const frame = useRef<HTMLIFrameElement>(null)
  const [frameLoads, setFrameLoads] = useState(0)
  const { html, omitted } = useMemo(() => safePage(page), [page])
  const { url } = page.visit
  const shownUrl = useRef<string>(undefined)
  // An unchanged page is not shown again, so that a refresh keeps what was typed into its form.
  useEffect(() => {
    if (frameLoads === 0) return
    frame.current?.contentWindow?.postMessage({ html: html + zoomOutIfLow, keepScroll: shownUrl.current === url }, "*")
    shownUrl.current = url
  }, [html, url, frameLoads])
  useEffect(() => {
    const onMessage = ({ source, data }: MessageEvent<FrameNavigation | FrameKey>): void => {
      if (source === null || source !== frame.current?.contentWindow) return
      if ("key" in data) {
        const { key, shiftKey } = data
        if (/^F\d$/.test(key)) document.body.dispatchEvent(new KeyboardEvent("keydown", { key, shiftKey }))
        return
      }
      const input = inputFor(url, data)
      if (input) act(input)
      else refuse({ message: t("browser>notWebLink") })
    }
    addEventListener("message", onMessage)
    return () => removeEventListener("message", onMessage)
  }, [url, t])
  return (
    <>
      {omitted.map((each) => (
        <Strip key={each} sign={<Info size={13} aria-hidden="true" />} text={t(`browser>omitted>${each}`)} />
      ))}
      <iframe
        ref={frame}
        title={t("browser>page")}
        sandbox={frameSandbox}
        srcDoc={frameDocument}
        className="min-h-0 w-full flex-1 bg-white [color-scheme:light]"
        data-web-page
        data-testid="browser-page"
        onLoad={() => setFrameLoads((count) => count + 1)}
      />
    </>
  )
}
