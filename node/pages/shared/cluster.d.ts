/* cluster.js, with the API's types for its requests and responses; for `tsc` only. */
import * as untyped from "untyped/cluster";
export * from "untyped/cluster";

export function ask<Url extends string, Method extends string = "GET">(
  path: Url,
  asking?: Omit<untyped.Asking, "method" | "json"> & { method?: Method; json?: RequestOf<Method, Url> },
): Promise<ResponseOf<Method, Url, Awaited<ReturnType<typeof untyped.ask>>>>;
export function learnNodes(): Promise<Api.Cluster>;
export function findHunt(id: string): Promise<Api.HuntInfo | undefined>;
