"""A minimal WebKitGTK browser for WebKitWebDriver to attach to.

    webkit.py WIDTH HEIGHT PROXY_URL

WebKit's WebDriver cannot emulate a position, but an application may supply one. This one reads fixes from standard
input, one JSON object a line, so pages use WebKit's own Geolocation API. Console messages go to standard output.
"""

import importlib
import json
import sys
import threading

import gi

gi.require_versions({"Gtk": "3.0", "WebKit2": "4.1"})
GLib, Gtk, WebKit2 = (importlib.import_module(f"gi.repository.{name}") for name in ("GLib", "Gtk", "WebKit2"))


def allow_geolocation(_view, request):
    if not isinstance(request, WebKit2.GeolocationPermissionRequest):
        return False
    request.allow()
    return True


def open_window(context):
    view = WebKit2.WebView(web_context=context, is_controlled_by_automation=True)
    view.get_settings().set_enable_write_console_messages_to_stdout(True)
    view.connect("permission-request", allow_geolocation)
    window = Gtk.Window(default_width=int(sys.argv[1]), default_height=int(sys.argv[2]), child=view)
    window.show_all()
    view.grab_focus()
    return view


def start_session(context, session):
    info = WebKit2.ApplicationInfo()
    info.set_name("WebKitGTK")
    info.set_version(WebKit2.get_major_version(), WebKit2.get_minor_version(), WebKit2.get_micro_version())
    session.set_application_info(info)
    session.connect("create-web-view", lambda _session: open_window(context))


def read_positions(geolocation):
    for line in sys.stdin:
        fix = json.loads(line)
        position = WebKit2.GeolocationPosition.new(fix["latitude"], fix["longitude"], fix["accuracy"])
        GLib.idle_add(geolocation.update_position, position)


def main():
    context = WebKit2.WebContext.get_default()
    proxy = WebKit2.NetworkProxySettings.new(sys.argv[3], None)
    context.get_website_data_manager().set_network_proxy_settings(WebKit2.NetworkProxyMode.CUSTOM, proxy)
    context.set_automation_allowed(True)
    context.connect("automation-started", start_session)
    geolocation = context.get_geolocation_manager()
    geolocation.connect("start", lambda _manager: True)  # handled here, so WebKit does not ask GeoClue
    threading.Thread(target=read_positions, args=(geolocation,), daemon=True).start()
    print("ready", flush=True)
    Gtk.main()


if __name__ == "__main__":
    main()
