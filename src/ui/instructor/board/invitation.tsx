import { useMemo, type ReactNode } from "react"
import { encode } from "uqr"
import type { ClassLinks } from "../../../worker/protocol/live-class.ts"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { t } from "./text.ts"

/** The students' link, large enough for a projector. */
export function Invitation({ links: [link = "", ...others], isLocal }: ClassLinks): ReactNode {
  return (
    <div className="my-auto grid justify-items-center gap-3 text-center wrap-anywhere">
      <QrCode text={link} />
      <p
        translate="no"
        className="font-mono text-[clamp(16px,2.4vw,32px)] font-semibold select-all"
        data-testid="class-link"
      >
        {link}
      </p>
      {others.length > 0 && (
        <p className="text-muted">
          {t("invite>others")} <span translate="no">{others.join(", ")}</span>
        </p>
      )}
      {isLocal && (
        <p>
          <TextWithCode text={t("invite>local")} />
        </p>
      )}
    </div>
  )
}

/** Cameras need dark modules on a light ground, also in dark mode. */
function QrCode({ text }: { readonly text: string }): ReactNode {
  const { size, data } = useMemo(() => encode(text, { border: 4 }), [text])
  const modules = data.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? [`M${x} ${y}h1v1h-1z`] : [])))
  return (
    <svg
      role="img"
      aria-label={t("invite>qr")}
      viewBox={`0 0 ${size} ${size}`}
      className="size-[min(50vh,70vw)] rounded-lg forced-color-adjust-none"
    >
      <rect width={size} height={size} fill="white" />
      <path d={modules.join("")} fill="black" shapeRendering="crispEdges" />
    </svg>
  )
}
