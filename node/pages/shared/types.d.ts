/* The types that all pages name without importing them; for `tsc` only. `Api` is generated from openapi.yaml. */

/** A hunt file as an object: a published version, or the editor's draft. */
type Definition = Api.HuntMembers;
type Station = Api.Treasure;
/** One of a definition's optional mappings, such as `Setting<"route">`. */
type Setting<Key extends keyof Definition> = NonNullable<Definition[Key]>;

/** `T` with these optional members present. */
type With<T, Key extends keyof T> = T & Required<Pick<T, Key>>;
/** Some members of `T`, which may themselves be incomplete, as they are in a draft. */
type Patch<T> = T extends string | number | boolean | unknown[] ? T : { [Key in keyof T]?: Patch<T[Key]> };

/** A DOM event on an element of a known type. */
type EventOn<T = HTMLInputElement> = Event & { target: T; currentTarget: T };
type Toggle = EventOn<HTMLDetailsElement>;

/** The operation of a method and a URL such as `/v1/hunts/${id}/players?limit=1`; `never` if there is none. */
type Operation<Method extends string, Url> = {
  [Route in keyof Api.paths]: Matches<Url extends `${infer Path}?${string}` ? Path : Url, Route> extends true
    ? Api.paths[Route][Lowercase<Method> & keyof Api.paths[Route]]
    : never;
}[keyof Api.paths];
type Matches<Path, Route> = [Path, Slashes<Path>] extends [Pattern<Route>, Slashes<Route>] ? true : false;
type Pattern<Route> = Route extends `${infer A}{${string}}${infer B}` ? `${A}${string}${Pattern<B>}` : Route;
type Slashes<Path> = Path extends `${string}/${infer Rest}` ? `/${Slashes<Rest>}` : "";

type JsonIn<Message> = Message extends { content: { "application/json": infer Body } } ? Body : never;
type Success<Op> = Op extends { responses: infer All } ? JsonIn<All[keyof All & (200 | 201 | 202)]> : never;
type Payload<Op> = Op extends { requestBody?: infer Message } ? JsonIn<Message> : never;
type Otherwise<T, Fallback> = [T] extends [never] ? Fallback : T;

/** The JSON body of a request, and of its successful response. `Untyped` applies if the URL's type names no route. */
type RequestOf<Method extends string, Url> = Otherwise<Payload<Operation<Method, Url>>, Record<string, unknown>>;
type ResponseOf<Method extends string, Url, Untyped = unknown> = Otherwise<Success<Operation<Method, Url>>, Untyped>;
