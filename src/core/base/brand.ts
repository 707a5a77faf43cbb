declare const brand: unique symbol

/**
 * A nominal type: a primitive `T` tagged with `Name` at compile time, so that it cannot be mixed up with another `T`.
 */
export type Brand<T, Name extends string> = T & { readonly [brand]: Name }
