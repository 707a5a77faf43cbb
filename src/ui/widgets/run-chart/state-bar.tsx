import type { CSSProperties, ReactNode } from "react"
import type { StateSpan } from "../../../worker/protocol/history.ts"
import { versionColour, versionColourCount } from "../version-colour.ts"

interface Props {
  readonly x: number
  readonly y?: number
  readonly width: number
  readonly height: number
  readonly rx?: number
  readonly look: StateSpan["look"]
  readonly state?: string
  /** From `versionIndexOf`. */
  readonly version?: number | undefined
  readonly children?: ReactNode
}

type VersionPaint = { readonly "data-version"?: number; readonly style?: CSSProperties }

/** The attributes that give an element with a `data-look` the colour of a version instead. */
export const versionPaint = (version: number | undefined): VersionPaint =>
  version === undefined
    ? {}
    : { "data-version": version % versionColourCount, style: { "--hue": versionColour(version) } as CSSProperties }

/**
 * A state's bar, in the colour of its health or its version. So that colour is not the only difference, the lower edge
 * has a dash pattern unless it is ready, and the upper edge has a line unless it is the first version.
 */
export function StateBar({ look, state, version, children, ...box }: Props): ReactNode {
  const paint = versionPaint(version)
  const { x, y = 0, width, height, rx = 0 } = box
  const inset = Math.min(rx, width / 4) / 2
  return (
    <>
      <rect {...box} className="history-span" data-look={look} data-state={state} {...paint}>
        {children}
      </rect>
      {look !== "ready" && (
        <path d={`M${x + inset} ${y + height - 1}H${x + width - inset}`} className="history-edge" data-look={look} />
      )}
      {Boolean(paint["data-version"]) && (
        <path
          d={`M${x + inset} ${y + 0.75}H${x + width - inset}`}
          className="history-rim"
          data-look={look}
          {...paint}
        />
      )}
    </>
  )
}

export const Hatching = ({ id }: { readonly id: string }): ReactNode => (
  <pattern id={id} width={6} height={6} patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
    <rect width={1.5} height={6} className="fill-failed/40" />
  </pattern>
)
