import type { ImageContent } from "../images/content-types.ts"
import type { DeclaredImage } from "../images/declared.ts"
import type { Missing } from "../images/index.ts"
import type { Credentials } from "./credentials.ts"

export const registryPort = 443

/** A pull asks for an image's manifest, then for its layers. */
export type RegistryRequest =
  /** The credentials are tried in order. */
  | { readonly type: "manifest"; readonly reference: string; readonly credentials?: readonly Credentials[] }
  | { readonly type: "layers"; readonly bytes: number }
  | { readonly type: "login"; readonly host: string; readonly credentials: Credentials }
  | PushRequest
  /** Not part of a real registry's API: the learner has named an image, so its repository must get no stand-in. */
  | { readonly type: "reserve"; readonly repository: string }

/** A push first asks which layers the repository has, then transfers the others, and stores the manifest last. */
export interface PushRequest {
  readonly type: "check layers" | "put manifest"
  readonly reference: string
  readonly content: ImageContent
  readonly credentials: readonly Credentials[]
}

export interface Manifest {
  readonly sizeBytes: number
  readonly standIn?: true
  readonly declared?: DeclaredImage
  /** Set for an image that was pushed. */
  readonly content?: ImageContent
  /** For a private repository, the hash of the credentials that were accepted. */
  readonly accepted?: string
}

export type Unauthorized = "no credentials" | "bad credentials"
export type PullRefusal = Missing | Unauthorized

export type RegistryResponse =
  | ({ readonly type: "manifest" } & Manifest)
  | { readonly type: PullRefusal }
  | { readonly type: "layers" }

export type PushRefusal = Unauthorized | "denied" | "no registry" | "full"

/** `existing` has the digests of the layers that the repository had already. */
export type PushResponse =
  | { readonly type: "accepted"; readonly existing: readonly string[] }
  | { readonly type: PushRefusal }

export type LoginResponse = { readonly type: "accepted" | "bad credentials" | "no registry" }
