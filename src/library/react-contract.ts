// The public API of `orrery/react`. This file is published as its declarations, so it runs nothing.
import type { CSSProperties, ForwardRefExoticComponent, ReactNode, RefAttributes } from "react"
import type {
  ClusterAttributes,
  ClusterEventMap,
  OrreryCluster as OrreryClusterElement,
} from "../worker/protocol/embed.ts"

export type { OrreryClusterElement }

type CamelCase<Name> = Name extends `${infer Head}-${infer Tail}` ? `${Head}${Capitalize<CamelCase<Tail>>}` : Name

type AttributeProps = {
  readonly [Name in keyof ClusterAttributes as CamelCase<Name>]?: ClusterAttributes[Name] | undefined
}

/** A handler receives the event's `detail`. */
type EventProps = {
  readonly [Name in keyof ClusterEventMap as `on${Capitalize<Name>}`]?:
    | ((detail: ClusterEventMap[Name]["detail"]) => void)
    | undefined
}

export interface OrreryClusterProps extends AttributeProps, EventProps {
  /** The URL of the folder that `orrery build` wrote, such as `/orrery/`. */
  readonly site: string
  readonly id?: string | undefined
  readonly className?: string | undefined
  readonly style?: CSSProperties | undefined
  readonly children?: ReactNode
}

/** An embedded cluster. It restarts when an attribute other than `theme` changes. Its ref is the element. */
export declare const OrreryCluster: ForwardRefExoticComponent<OrreryClusterProps & RefAttributes<OrreryClusterElement>>
