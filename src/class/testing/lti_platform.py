"""A learning platform on loopback, for tests: `python lti_platform.py TOOL_ADDRESS`. Prints its address.

The package lti1p3platform does all of the protocol. This file only gives it HTTP, pages for a browser and a list for scores.
A login's hint is JSON that describes the user, and what should be wrong with the launch.
"""
import json
import sys
from html import escape
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlparse

from jwcrypto.jwk import JWK
from lti1p3platform.ltiplatform import LTI1P3PlatformConfAbstract
from lti1p3platform.message_launch import LTIAdvantageMessageLaunchAbstract
from lti1p3platform.oidc_login import OIDCLoginAbstract
from lti1p3platform.registration import Registration
from lti1p3platform.request import Request
from lti1p3platform.score import UpdateScoreStatus
from lti1p3platform.service_connector import AssignmentsGradesService

TOOL = sys.argv[1]
KEY, OTHER_KEY = (JWK.generate(kty="RSA", size=2048) for _ in range(2))
scores = []


class Platform(LTI1P3PlatformConfAbstract):
    def init_platform_config(self, key=KEY, deployment="d1", target=""):
        self._registration = (
            Registration()
            .set_iss(ADDRESS)
            .set_client_id("c1")
            .set_deployment_id(deployment)
            .set_launch_url(target)
            .set_oidc_login_url(f"{TOOL}/lti/login")
            .set_tool_key_set_url(f"{TOOL}/lti/keys")
            .set_platform_public_key(KEY.export_to_pem().decode())
            .set_platform_private_key(key.export_to_pem(private_key=True, password=None).decode())
        )

    def get_registration_by_params(self, **_):
        return self._registration


class PlainRequest(Request):
    def build_metadata(self, request):
        return request


class Login(OIDCLoginAbstract):
    def set_lti_message_hint(self, **_):
        self._lti_message_hint = "hint"

    def get_redirect(self, url):
        return url


class Launch(LTIAdvantageMessageLaunchAbstract):
    def render_launch_form(self, launch_data, **_):
        return launch_data


class Grades(AssignmentsGradesService):
    find_lineitems = find_lineitem = create_lineitem = update_lineitem = delete_lineitem = get_results = None

    def update_score(self, line_item_id, score):
        scores.append({"item": line_item_id, **score})
        return UpdateScoreStatus.SUCCESS


def start(query):
    login = Login(None, Platform(target=json.loads(query["user"])["target"]))
    login.set_lti_message_hint()
    return login.initiate_login(query["user"])


def authenticate(query):
    user = json.loads(query["login_hint"])
    key = OTHER_KEY if user.get("isForged") else KEY
    platform = Platform(key=key, deployment=user.get("deployment", "d1"), target=user["target"])
    # A forger would name the platform's real key.
    platform.get_registration().get_kid = Platform().get_registration().get_kid
    launch = Launch(PlainRequest({"get_data": query}), platform)
    role = "http://purl.imsglobal.org/vocab/lis/v2/membership#" + user.get("role", "Learner")
    launch.set_user_data(user["id"], [role], user["name"])
    launch.set_resource_link_claim("link1")
    launch.set_ags(f"{ADDRESS}/items", f"{ADDRESS}/items/1?type_id=7")
    launch.set_extra_claims(user.get("claims", {}))
    launch.set_id_token_expiration(user.get("expiresIn", 300))
    return launch.lti_launch()


def course_page(query):
    login = escape(start(query))
    return f'<a href="{login}" target="_blank">Start</a><iframe src="{login}"></iframe>'


def launch_page(query):
    form = authenticate(query)
    fields = "".join(f'<input name="{name}" value="{escape(form[name])}">' for name in ("id_token", "state"))
    return f'<form method="post" action="{escape(form["launch_url"])}">{fields}<button>Continue</button></form>'


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        url = urlparse(self.path)
        page = {"/course": course_page, "/auth-page": launch_page}.get(url.path)
        if page:
            return self.send(200, "text/html", page(dict(parse_qsl(url.query))))
        routes = {
            "/start": start,
            "/auth": authenticate,
            "/keys": lambda _: Platform().get_jwks(),
            "/scores": lambda _: scores,
        }
        if url.path not in routes:
            return self.respond(404, None)
        return self.respond(200, routes[url.path](dict(parse_qsl(url.query))))

    def do_POST(self):
        body = self.rfile.read(int(self.headers["content-length"])).decode()
        if self.path == "/token":
            return self.respond(200, Platform().get_access_token(dict(parse_qsl(body))))
        if self.path != "/items/1/scores?type_id=7":
            return self.respond(404, None)
        request = PlainRequest({"method": "POST", "headers": self.headers, "json": json.loads(body)})
        grades = Grades(request, Platform(), f"{ADDRESS}/items")
        return self.respond(grades.handle_resp(grades.handle_update_score, line_item_id="1").code, None)

    def respond(self, status, value):
        self.send(status, "application/json", json.dumps(value))

    def send(self, status, kind, text):
        self.send_response(status)
        self.send_header("content-type", kind)
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *_):
        pass


server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
ADDRESS = f"http://127.0.0.1:{server.server_port}"
print(ADDRESS, flush=True)
server.serve_forever()
